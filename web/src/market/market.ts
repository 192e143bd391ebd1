// Public data: symbols, and the book, trades, candles and ticker of the chosen symbol. It comes from the node that
// serves the page, or from another one of its cluster while that node is away.

import { change } from "../common/changes.ts";
import { type Decimal, parse } from "../common/decimal.ts";
import { Link } from "../common/socket.ts";
import { Book, type DepthChange, type DepthSnapshot } from "./book.ts";
import {
  type ContractInfo,
  contractOf,
  type Instrument,
  instrumentOf,
  type SymbolInfo,
} from "./instrument.ts";

export interface Trade {
  id: number;
  price: Decimal;
  amount: Decimal;
  time: number;
  /** The taker bought. */
  up: boolean;
}

export interface Ticker {
  last: Decimal;
  percent: string;
  high: Decimal;
  low: Decimal;
  volume: Decimal;
}

/** Of a perpetual contract. */
export interface Mark {
  price: Decimal;
  index: Decimal;
  /** Of the next funding, as a part of 1. Above 0: long pays short. */
  rate: Decimal;
  /** From the exchange's time of this mark until then. */
  fundingInMs: number;
}

export interface Candle {
  time: number;
  open: string;
  high: string;
  low: string;
  close: string;
  volume: string;
}

export const INTERVALS = ["1s", "1m", "5m", "15m", "1h", "4h", "1d"] as const;
export type Interval = (typeof INTERVALS)[number];

const KEPT_TRADES = 60;

interface Leader {
  leader: number;
  term: number;
  rest: string | null;
}

class Market {
  instruments: Instrument[] = [];
  instrument: Instrument | null = null;
  book = new Book();
  trades: Trade[] = [];
  ticker: Ticker | null = null;
  mark: Mark | null = null;
  interval: Interval = "1m";
  /** Null: not known yet, and the user has not chosen an interval. */
  isYoung: boolean | null = null;
  /** When the last answer or message came; 0: nothing has come yet. */
  heardAt = 0;
  /** Prices are exact and fresh. */
  isLive = false;
  leader: Leader | null = null;
  onLeader: () => void = () => undefined;
  onCandle: (candle: Candle) => void = () => undefined;
  onCandles: () => void = () => undefined;
  /** The node that answers; the page's own at first. */
  base = location.origin;

  private nodes = [location.origin];
  private link: Link | null = null;
  private subscribed: string[] = [];

  get delayMs(): number {
    return this.link?.delayMs ?? 0;
  }

  /** Where REST has the chosen market. */
  private get api(): string {
    return this.instrument?.isContract ? "/fapi/v1" : "/api/v3";
  }

  start(wanted: string | null): void {
    this.link = new Link("LIST_SUBSCRIPTIONS", {
      address: async () => {
        await this.findNode();
        await this.readInstruments(wanted);
        return `${this.base.replace(/^http/, "ws")}${this.instrument?.isContract ? "/fstream" : ""}/stream`;
      },
      opened: () => {
        this.subscribed = [];
        this.follow();
      },
      closed: () => this.setLive(false),
      message: (data) => this.receive(String(data.stream), data.data as Record<string, unknown>),
    });
  }

  choose(name: string): void {
    const instrument = this.instruments.find((one) => one.name === name);
    if (instrument && instrument !== this.instrument) {
      const isOtherKind = instrument.isContract !== this.instrument?.isContract;
      this.instrument = instrument;
      this.mark = null;
      this.book = new Book();
      this.trades = [];
      this.ticker = null;
      change("market");
      this.setLive(false);
      if (isOtherKind) {
        this.link?.restart(); // contracts have streams of their own
      } else {
        this.follow();
      }
    }
  }

  chooseInterval(interval: Interval): void {
    this.interval = interval;
    change("market");
    this.follow();
  }

  async get<T>(path: string, parameters: Record<string, string>): Promise<T> {
    const answer = await fetch(`${this.base}${path}?${new URLSearchParams(parameters)}`, {
      signal: AbortSignal.timeout(5_000),
    });
    if (!answer.ok) {
      throw new Error(`${path}: ${answer.status}`);
    }
    return (await answer.json()) as T;
  }

  async candles(): Promise<Candle[]> {
    const symbol = this.instrument?.symbol ?? "";
    const rows = await this.get<[number, string, string, string, string, string][]>(`${this.api}/klines`, {
      symbol,
      interval: this.interval,
      limit: "500",
    });
    return rows.map(([time, open, high, low, close, volume]) => ({ time, open, high, low, close, volume }));
  }

  /** Takes the first node that serves, beginning with the one that was used last. */
  private async findNode(): Promise<void> {
    const inOrder = [this.base, ...this.nodes.filter((node) => node !== this.base)];
    for (const node of inOrder) {
      try {
        const answer = await fetch(`${node}/api/v3/ping`, { signal: AbortSignal.timeout(1_000) });
        if (answer.ok) {
          this.base = node;
          return;
        }
      } catch {
        // the next one
      }
    }
    throw new Error("no node answers");
  }

  private async readInstruments(wanted: string | null): Promise<void> {
    const [spot, futures] = await Promise.all([
      this.get<{ symbols: SymbolInfo[] }>("/api/v3/exchangeInfo", {}),
      this.get<{ symbols: ContractInfo[] }>("/fapi/v1/exchangeInfo", {}).catch(() => ({ symbols: [] })),
    ]);
    const instruments = [...spot.symbols.map(instrumentOf), ...futures.symbols.map(contractOf)];
    if (instruments.length === 0) {
      throw new Error("the node has no market yet"); // the link tries again, and the user's choice stays
    }
    this.instruments = instruments;
    const name = this.instrument?.name ?? wanted;
    this.instrument = this.instruments.find((one) => one.name === name) ?? this.instruments[0] ?? null;
    change("market");
  }

  /** Where the page goes on when its node dies. A lone exchange names no leader, and has no other nodes. */
  private async readNodes(): Promise<void> {
    const status = await this.get<{ members?: { rest: string }[] }>("/cluster/v1/status", {}).catch(
      () => null,
    );
    const others = (status?.members ?? []).map(({ rest }) =>
      rest.includes("://") ? rest : `${location.protocol}//${rest}`,
    );
    this.nodes = [...new Set([location.origin, ...others])];
  }

  /** Subscribes to what the page shows now, and ends the rest. */
  private follow(): void {
    if (!this.link?.isOpen || !this.instrument) {
      return;
    }
    const symbol = this.instrument.symbol.toLowerCase();
    const wanted = [
      `${symbol}@depth@100ms`,
      `${symbol}@trade`,
      `${symbol}@ticker`,
      `${symbol}@kline_${this.interval}`,
      ...(this.instrument.isContract ? [`${symbol}@markPrice@1s`] : []),
      "/topic/cluster/leader",
    ];
    const added = wanted.filter((stream) => !this.subscribed.includes(stream));
    const ended = this.subscribed.filter((stream) => !wanted.includes(stream));
    this.subscribed = wanted;
    const ignore = () => undefined; // a lost connection subscribes again
    if (ended.length > 0) {
      this.link.ask("UNSUBSCRIBE", ended).catch(ignore);
    }
    if (added.length > 0) {
      this.link.ask("SUBSCRIBE", added).then(() => {
        if (added.some((stream) => stream.includes("@depth"))) {
          void this.beginBook();
          void this.beginTrades();
        }
        if (added.some((stream) => stream.includes("@kline"))) {
          this.onCandles();
        }
      }, ignore);
    }
  }

  private async beginBook(): Promise<void> {
    const { book, instrument } = this;
    book.forgetChanges();
    this.setLive(false);
    try {
      const symbol = instrument?.symbol ?? "";
      const snapshot = await this.get<DepthSnapshot>(`${this.api}/depth`, { symbol, limit: "1000" });
      if (book !== this.book || !this.link?.isOpen) {
        return;
      }
      if (book.begin(snapshot)) {
        this.setLive(true);
        return;
      }
    } catch {
      // asked again below
    }
    window.setTimeout(() => book === this.book && this.link?.isOpen && void this.beginBook(), 500);
  }

  private async beginTrades(): Promise<void> {
    const { instrument } = this;
    const symbol = instrument?.symbol ?? "";
    const rows = await this.get<
      { id: number; price: string; qty: string; time: number; isBuyerMaker: boolean }[]
    >(`${this.api}/trades`, { symbol, limit: String(KEPT_TRADES) }).catch(() => []);
    if (instrument === this.instrument) {
      const known = new Set(this.trades.map((trade) => trade.id));
      const older = rows
        .filter((row) => !known.has(row.id))
        .map((row) => ({
          id: row.id,
          price: parse(row.price),
          amount: parse(row.qty),
          time: row.time,
          up: !row.isBuyerMaker,
        }));
      this.trades = [...this.trades, ...older].sort((a, b) => b.id - a.id).slice(0, KEPT_TRADES);
      change("trades");
    }
  }

  private receive(stream: string, data: Record<string, unknown>): void {
    this.heardAt = Date.now();
    if (stream === "/topic/cluster/leader") {
      this.leader = data as unknown as Leader;
      void this.readNodes();
      change("connection");
      this.onLeader();
      return;
    }
    if (data.s !== this.instrument?.symbol) {
      return;
    }
    switch (data.e) {
      case "depthUpdate":
        if (!this.book.apply(data as unknown as DepthChange)) {
          void this.beginBook();
        }
        change("book");
        break;
      case "trade":
        this.trades.unshift({
          id: data.t as number,
          price: parse(data.p as string),
          amount: parse(data.q as string),
          time: data.T as number,
          up: !data.m,
        });
        this.trades.length = Math.min(this.trades.length, KEPT_TRADES);
        change("trades");
        break;
      case "24hrTicker":
        if (data.n === 0 && data.c === "0.00000000") {
          break; // nothing was ever traded
        }
        this.ticker = {
          last: parse(data.c as string),
          percent: data.P as string,
          high: parse(data.h as string),
          low: parse(data.l as string),
          volume: parse(data.v as string),
        };
        change("ticker");
        break;
      case "markPriceUpdate":
        this.mark = {
          price: parse(data.p as string),
          index: parse(data.i as string),
          rate: parse(data.r as string),
          fundingInMs: (data.T as number) - (data.E as number),
        };
        change("ticker");
        break;
      case "kline": {
        const { t, i, o, h, l, c, v } = data.k as Record<string, string>;
        if (i === this.interval) {
          const [open, high, low, close, volume] = [o, h, l, c, v] as [
            string,
            string,
            string,
            string,
            string,
          ];
          this.onCandle({ time: Number(t), open, high, low, close, volume });
        }
        break;
      }
    }
  }

  private setLive(isLive: boolean): void {
    this.isLive = isLive;
    change("connection");
    change("book");
  }
}

export const market = new Market();
