// Public market data: the symbols, and the selected symbol's book, trades, candles and ticker. The data comes from the
// node that serves the page, or from another node of its cluster while that node is down.

import { markChanged } from "../common/changes.ts";
import { type Decimal, parse } from "../common/decimal.ts";
import { ReconnectingSocket } from "../common/socket.ts";
import { Book, type DepthSnapshot, type DepthUpdate } from "./book.ts";
import {
  type ContractInfo,
  type Instrument,
  type SymbolInfo,
  toFuturesInstrument,
  toSpotInstrument,
} from "./instrument.ts";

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

const MAX_TRADES = 60;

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
  /** Whether the market has very few candles. Null until the chart has loaded or the user has selected an interval. */
  isNew: boolean | null = null;
  /** When the last stream message arrived; 0 before the first one. */
  lastMessageAt = 0;
  /** The book is synchronised and up to date. */
  isLive = false;
  leader: Leader | null = null;
  onLeader: () => void = () => undefined;
  onCandle: (candle: Candle) => void = () => undefined;
  onCandles: () => void = () => undefined;
  /** The base URL of the node in use; initially the node that serves the page. */
  base = location.origin;

  private nodes = [location.origin];
  private socket: ReconnectingSocket | null = null;
  private subscribed: string[] = [];

  get latencyMs(): number {
    return this.socket?.latencyMs ?? 0;
  }

  /** The REST path prefix of the selected market. */
  private get api(): string {
    return this.instrument?.isContract ? "/fapi/v1" : "/api/v3";
  }

  start(wanted: string | null): void {
    this.socket = new ReconnectingSocket("LIST_SUBSCRIPTIONS", {
      address: async () => {
        await this.findNode();
        await this.readInstruments(wanted);
        return `${this.base.replace(/^http/, "ws")}${this.instrument?.isContract ? "/fstream" : ""}/stream`;
      },
      opened: () => {
        this.subscribed = [];
        this.updateSubscriptions();
      },
      closed: () => this.setLive(false),
      message: (data) => this.receive(String(data.stream), data.data as Record<string, unknown>),
    });
  }

  select(name: string): void {
    const instrument = this.instruments.find((item) => item.name === name);
    if (instrument && instrument !== this.instrument) {
      const isOtherProduct = instrument.isContract !== this.instrument?.isContract;
      this.instrument = instrument;
      this.mark = null;
      this.book = new Book();
      this.trades = [];
      this.ticker = null;
      markChanged("market");
      this.setLive(false);
      if (isOtherProduct) {
        this.socket?.restart(); // futures have their own stream endpoint
      } else {
        this.updateSubscriptions();
      }
    }
  }

  selectInterval(interval: Interval): void {
    this.interval = interval;
    markChanged("market");
    this.updateSubscriptions();
  }

  async get<T>(path: string, parameters: Record<string, string>): Promise<T> {
    const response = await fetch(`${this.base}${path}?${new URLSearchParams(parameters)}`, {
      signal: AbortSignal.timeout(5_000),
    });
    if (!response.ok) {
      throw new Error(`${path}: ${response.status}`);
    }
    return (await response.json()) as T;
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

  /** Selects the first node that responds, starting with the one used last. */
  private async findNode(): Promise<void> {
    const inOrder = [this.base, ...this.nodes.filter((node) => node !== this.base)];
    for (const node of inOrder) {
      try {
        const response = await fetch(`${node}/api/v3/ping`, { signal: AbortSignal.timeout(1_000) });
        if (response.ok) {
          this.base = node;
          return;
        }
      } catch {
        // try the next node
      }
    }
    throw new Error("no node is responding");
  }

  private async readInstruments(wanted: string | null): Promise<void> {
    const [spot, futures] = await Promise.all([
      this.get<{ symbols: SymbolInfo[] }>("/api/v3/exchangeInfo", {}),
      this.get<{ symbols: ContractInfo[] }>("/fapi/v1/exchangeInfo", {}).catch(() => ({ symbols: [] })),
    ]);
    const instruments = [...spot.symbols.map(toSpotInstrument), ...futures.symbols.map(toFuturesInstrument)];
    if (instruments.length === 0) {
      throw new Error("the node has no market yet"); // the socket retries, and the user's selection is kept
    }
    this.instruments = instruments;
    const name = this.instrument?.name ?? wanted;
    this.instrument = this.instruments.find((item) => item.name === name) ?? this.instruments[0] ?? null;
    markChanged("market");
  }

  /** Loads the nodes to fail over to. A standalone exchange announces no leader and has no other nodes. */
  private async readNodes(): Promise<void> {
    const status = await this.get<{ members?: { rest: string }[] }>("/cluster/v1/status", {}).catch(
      () => null,
    );
    const others = (status?.members ?? []).map(({ rest }) =>
      rest.includes("://") ? rest : `${location.protocol}//${rest}`,
    );
    this.nodes = [...new Set([location.origin, ...others])];
  }

  /** Subscribes to the streams that the page shows now, and unsubscribes from the others. */
  private updateSubscriptions(): void {
    if (!this.socket?.isOpen || !this.instrument) {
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
    const removed = this.subscribed.filter((stream) => !wanted.includes(stream));
    this.subscribed = wanted;
    const ignore = () => undefined; // a reconnect subscribes again
    if (removed.length > 0) {
      this.socket.request("UNSUBSCRIBE", removed).catch(ignore);
    }
    if (added.length > 0) {
      this.socket.request("SUBSCRIBE", added).then(() => {
        if (added.some((stream) => stream.includes("@depth"))) {
          void this.loadBook();
          void this.loadTrades();
        }
        if (added.some((stream) => stream.includes("@kline"))) {
          this.onCandles();
        }
      }, ignore);
    }
  }

  private async loadBook(): Promise<void> {
    const { book, instrument } = this;
    book.invalidate();
    this.setLive(false);
    try {
      const symbol = instrument?.symbol ?? "";
      const snapshot = await this.get<DepthSnapshot>(`${this.api}/depth`, { symbol, limit: "1000" });
      if (book !== this.book || !this.socket?.isOpen) {
        return;
      }
      if (book.loadSnapshot(snapshot)) {
        this.setLive(true);
        return;
      }
    } catch {
      // retried below
    }
    window.setTimeout(() => book === this.book && this.socket?.isOpen && void this.loadBook(), 500);
  }

  private async loadTrades(): Promise<void> {
    const { instrument } = this;
    const symbol = instrument?.symbol ?? "";
    const rows = await this.get<
      { id: number; price: string; qty: string; time: number; isBuyerMaker: boolean }[]
    >(`${this.api}/trades`, { symbol, limit: String(MAX_TRADES) }).catch(() => []);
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
      this.trades = [...this.trades, ...older].sort((a, b) => b.id - a.id).slice(0, MAX_TRADES);
      markChanged("trades");
    }
  }

  private receive(stream: string, data: Record<string, unknown>): void {
    this.lastMessageAt = Date.now();
    if (stream === "/topic/cluster/leader") {
      this.leader = data as unknown as Leader;
      void this.readNodes();
      markChanged("connection");
      this.onLeader();
      return;
    }
    if (data.s !== this.instrument?.symbol) {
      return;
    }
    switch (data.e) {
      case "depthUpdate":
        if (!this.book.apply(data as unknown as DepthUpdate)) {
          void this.loadBook();
        }
        markChanged("book");
        break;
      case "trade":
        this.trades.unshift({
          id: data.t as number,
          price: parse(data.p as string),
          amount: parse(data.q as string),
          time: data.T as number,
          up: !data.m,
        });
        this.trades.length = Math.min(this.trades.length, MAX_TRADES);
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
    markChanged("connection");
    markChanged("book");
  }
}

export const market = new Market();
