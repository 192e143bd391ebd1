// The live data of one market. Each selection of a market gets a new feed, so a late response cannot reach another market.
import { markChanged } from "../common/changes.ts";
import { type Decimal, parse } from "../common/decimal.ts";
import type { LoadState } from "../common/resource.ts";
import { Book, type DepthSnapshot, type DepthUpdate } from "./book.ts";
import {
  type Instrument,
  type SymbolInfo,
  toFuturesInstrument,
  toSpotInstrument,
  updateInstrument,
} from "./instrument.ts";
import { afterFailure, Loader, type MarketRequest } from "./loader.ts";

export interface Trade {
  id: number;
  price: Decimal;
  amount: Decimal;
  time: number;
  /** The taker was the buyer. */
  up: boolean;
}

export interface Ticker {
  last: Decimal;
  percent: string;
  high: Decimal;
  low: Decimal;
  volume: Decimal;
}

/** The mark price, index price and funding of a perpetual contract. */
export interface Mark {
  price: Decimal;
  index: Decimal;
  /** The next funding rate, as a fraction of 1. When it is positive, longs pay shorts. */
  rate: Decimal;
  /** The time until the next funding, measured from this update's event time. */
  fundingInMs: number;
}

/** The result that an auction would have if it ended now. */
export interface Auction {
  price: Decimal;
  amount: Decimal;
}

export interface MarketStatus {
  tradingStatus: "TRADING" | "POST_ONLY" | "CANCEL_ONLY" | "HALT" | "AUCTION" | "CLOSED";
  /** Only a spot market with a delisting has this field and the next. */
  delistTime?: number;
  delisted?: boolean;
  /** Only contracts have this field and the next. */
  indexStale?: boolean;
  reduceOnly?: boolean;
}

interface TradeRow {
  id: number;
  price: string;
  qty: string;
  time: number;
  isBuyerMaker: boolean;
}

const MAX_TRADES = 60;
/** No stream carries the status, the open interest or the rules. Polling costs 70 of the 6,000 request weight a minute. */
const POLL_MS = 2_000;
const RULES_POLL_MS = 30_000;

export class Feed {
  readonly book = new Book();
  /** Newest first. */
  trades: Trade[] = [];
  ticker: Ticker | null = null;
  mark: Mark | null = null;
  /** The state of the ticker and the mark, which come from streams alone. */
  tickerState: LoadState = "loading";
  openInterest: Decimal | null = null;
  auction: Auction | null = null;
  status: MarketStatus | null = null;

  readonly bookLoader = new Loader({
    load: () => {
      this.book.invalidate();
      return this.request<DepthSnapshot>("depth", { limit: "1000" });
    },
    apply: (snapshot) => {
      if (!this.book.loadSnapshot(snapshot)) {
        this.book.invalidate();
        throw new Error("the snapshot is older than the stream");
      }
    },
    changed: () => markChanged("book", "connection"),
  });

  readonly tradesLoader = new Loader({
    load: () => this.request<TradeRow[]>("trades", { limit: String(MAX_TRADES) }),
    apply: (rows) => {
      for (const row of rows) {
        this.addTrade(row);
      }
    },
    changed: () => markChanged("trades", "connection"),
  });

  readonly openInterestLoader = new Loader({
    load: () => this.request<{ openInterest: string }>("openInterest"),
    apply: ({ openInterest }) => {
      this.openInterest = parse(openInterest);
    },
    changed: () => markChanged("ticker"),
    refreshMs: POLL_MS,
  });

  readonly statusLoader = new Loader({
    load: () => this.request<MarketStatus>("marketStatus"),
    apply: (status) => {
      if (this.status && JSON.stringify(status) !== JSON.stringify(this.status)) {
        this.rulesLoader.start(); // the order types and the delisting time change with the status
      }
      this.status = status;
    },
    changed: () => markChanged("connection"),
    refreshMs: POLL_MS,
  });

  private readonly rulesLoader = new Loader({
    load: () => this.request<{ symbols: SymbolInfo[] }>("exchangeInfo"),
    apply: ({ symbols }) => {
      const { instrument } = this;
      const info = symbols.find(({ symbol }) => symbol === instrument.symbol);
      const convert = instrument.isContract ? toFuturesInstrument : toSpotInstrument;
      if (info && updateInstrument(instrument, convert(info))) {
        markChanged("market");
      }
    },
    changed: () => markChanged("connection"),
    refreshMs: RULES_POLL_MS,
  });

  constructor(
    readonly instrument: Instrument,
    readonly request: MarketRequest,
  ) {}

  get streams(): string[] {
    const { symbol, isContract } = this.instrument;
    const prefix = symbol.toLowerCase();
    return [
      `${prefix}@depth@100ms`,
      `${prefix}@trade`,
      `${prefix}@ticker`,
      isContract ? `${prefix}@markPrice@1s` : `/topic/market/auction/${symbol}`,
    ];
  }

  private get loaders() {
    const common = [this.statusLoader, this.bookLoader, this.tradesLoader, this.rulesLoader];
    return this.instrument.isContract ? [...common, this.openInterestLoader] : common;
  }

  /** Call once the streams are subscribed. */
  start(): void {
    this.tickerState = "ready";
    markChanged("ticker");
    for (const loader of this.loaders) {
      loader.start();
    }
  }

  /** Stops all requests. The data stays, marked as stale. */
  interrupt(): void {
    this.tickerState = afterFailure(this.tickerState);
    markChanged("ticker");
    for (const loader of this.loaders) {
      loader.interrupt();
    }
  }

  receive(data: Record<string, unknown>): void {
    switch (data.e) {
      case "depthUpdate":
        if (!this.book.apply(data as unknown as DepthUpdate)) {
          this.bookLoader.interrupt();
          this.bookLoader.start();
        }
        markChanged("book");
        break;
      case "trade":
        this.addTrade({
          id: data.t,
          price: data.p,
          qty: data.q,
          time: data.T,
          isBuyerMaker: data.m,
        } as TradeRow);
        markChanged("trades");
        break;
      case "24hrTicker":
        if (data.n === 0 && data.c === "0.00000000") {
          break; // the symbol has never traded
        }
        this.ticker = {
          last: parse(data.c as string),
          percent: data.P as string,
          high: parse(data.h as string),
          low: parse(data.l as string),
          volume: parse(data.v as string),
        };
        markChanged("ticker");
        break;
      case "markPriceUpdate":
        this.mark = {
          price: parse(data.p as string),
          index: parse(data.i as string),
          rate: parse(data.r as string),
          fundingInMs: (data.T as number) - (data.E as number),
        };
        markChanged("ticker");
        break;
      case "auction":
        this.auction =
          data.x === "DONE" ? null : { price: parse(data.p as string), amount: parse(data.q as string) };
        if (data.x === "STARTED" || data.x === "DONE") {
          this.statusLoader.start();
        }
        markChanged("connection");
        break;
    }
  }

  /** The stream and the REST response overlap, and either may be ahead. */
  private addTrade({ id, price, qty, time, isBuyerMaker }: TradeRow): void {
    const next = this.trades.findIndex((trade) => trade.id <= id);
    // A quantity of 0 is a placeholder for a position that was closed off the book.
    if (this.trades[next]?.id !== id && Number(qty) !== 0) {
      const trade = { id, price: parse(price), amount: parse(qty), time, up: !isBuyerMaker };
      this.trades.splice(next < 0 ? this.trades.length : next, 0, trade);
      this.trades.length = Math.min(this.trades.length, MAX_TRADES);
    }
  }
}
