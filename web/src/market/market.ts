// The listed markets, the selected one, and the connection that feeds it. The data comes from the node that serves the
// page, or from another node of its cluster while that node is down.

import { markChanged } from "../common/changes.ts";
import type { LoadState } from "../common/resource.ts";
import { ReconnectingSocket } from "../common/socket.ts";
import { Book } from "./book.ts";
import { CandleHistory } from "./candle_history.ts";
import { type Interval, toCandle } from "./candles.ts";
import { Feed, type Mark, type Ticker, type Trade } from "./feed.ts";
import {
  apiPath,
  type Instrument,
  type SymbolInfo,
  toFuturesInstrument,
  toSpotInstrument,
  updateInstrument,
} from "./instrument.ts";

/** Asks an edge for the responding clusters' part of a merged response, so that a page outlives one cluster's outage. */
export const ACCEPT_PARTIAL = { "X-Lockstep-Partial": "true" };

const LEADER_STREAM = "/topic/cluster/leader";
const REQUEST_TIMEOUT_MS = 10_000;
/** A market with fewer 1-minute candles than this opens with 1-second candles. */
const NEW_MARKET_CANDLES = 15;
const EMPTY_BOOK = new Book();

interface Leader {
  leader: number;
  term: number;
  rest: string | null;
}

class Market {
  /** Spot markets first. A market keeps its object when its rules or status change. */
  instruments: Instrument[] = [];
  /** The data of the selected market; null until the markets have loaded. */
  feed: Feed | null = null;
  candles: CandleHistory | null = null;
  /** When the last stream message arrived; 0 before the first one. */
  lastMessageAt = 0;
  /** The stream connection was lost or could not be opened. */
  isDown = false;
  leader: Leader | null = null;
  onLeader: () => void = () => undefined;
  /** The base URL of the node in use; initially the node that serves the page. */
  base = location.origin;

  private nodes = [location.origin];
  private socket: ReconnectingSocket | null = null;
  private isConnecting = false;
  private subscribed: string[] = [];
  private chosenInterval: Interval | null = null;
  private rateLimitedUntil = 0;

  get instrument(): Instrument | null {
    return this.feed?.instrument ?? null;
  }

  get book(): Book {
    return this.feed?.book ?? EMPTY_BOOK;
  }

  get trades(): Trade[] {
    return this.feed?.trades ?? [];
  }

  get ticker(): Ticker | null {
    return this.feed?.ticker ?? null;
  }

  get mark(): Mark | null {
    return this.feed?.mark ?? null;
  }

  /** The book is synchronised and up to date. */
  get isLive(): boolean {
    return this.feed?.bookLoader.state === "ready";
  }

  /** The state of every panel while there is no feed. */
  get startState(): LoadState {
    return this.isDown ? "failed" : "loading";
  }

  get latencyMs(): number {
    return this.socket?.latencyMs ?? 0;
  }

  start(wanted: string | null): void {
    this.socket = new ReconnectingSocket("LIST_SUBSCRIPTIONS", {
      address: async () => {
        if (this.isConnecting) {
          this.setDown(); // the previous attempt failed
        }
        this.isConnecting = true;
        await this.findNode();
        if (!this.feed) {
          await this.openFirst(wanted);
        }
        return `${this.base.replace(/^http/, "ws")}${this.instrument?.isContract ? "/fstream" : ""}/stream`;
      },
      opened: () => {
        this.isConnecting = false;
        this.isDown = false;
        markChanged("connection");
        this.subscribed = [];
        this.updateSubscriptions();
      },
      closed: () => this.setDown(),
      message: (data) => this.receive(String(data.stream), data.data as Record<string, unknown>),
    });
  }

  select(name: string): void {
    const instrument = this.instruments.find((item) => item.name === name);
    if (!instrument || instrument === this.instrument) {
      return;
    }
    if (instrument.isContract !== this.instrument?.isContract) {
      // Futures have their own stream endpoint. Changing over is not an outage.
      const { isDown } = this;
      this.socket?.restart();
      this.isDown = isDown;
      this.isConnecting = false;
    }
    this.openFeed(instrument);
  }

  selectInterval(interval: Interval): void {
    this.chosenInterval = interval;
    if (this.feed && interval !== this.candles?.interval) {
      this.openCandles(this.feed, interval);
    }
  }

  /** Throws if the request fails. Obeys Retry-After, because retries during a rate limit lead to a ban. */
  async get<T>(path: string, parameters: Record<string, string>): Promise<T> {
    if (performance.now() < this.rateLimitedUntil) {
      throw new Error(`${path}: rate limited`);
    }
    const response = await fetch(`${this.base}${path}?${new URLSearchParams(parameters)}`, {
      // Only the page's own origin can be an edge. Elsewhere the header needs a preflight, which allowed_origins may refuse.
      headers: this.base === location.origin ? ACCEPT_PARTIAL : {},
      signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS),
    });
    if (response.status === 429 || response.status === 418) {
      this.rateLimitedUntil = performance.now() + 1_000 * Number(response.headers.get("Retry-After"));
    }
    if (!response.ok) {
      throw new Error(`${path}: ${response.status}`);
    }
    return (await response.json()) as T;
  }

  /** Updates `instruments` with the spot markets or the contracts. */
  async loadInstruments(isContract: boolean): Promise<void> {
    const { symbols } = await this.get<{ symbols: SymbolInfo[] }>(apiPath(isContract, "exchangeInfo"), {});
    const known = new Map(this.instruments.map((item) => [item.name, item]));
    const listed = symbols.map(isContract ? toFuturesInstrument : toSpotInstrument).map((latest) => {
      const instrument = latest.name === this.instrument?.name ? this.instrument : known.get(latest.name);
      if (instrument) {
        updateInstrument(instrument, latest);
      }
      return instrument ?? latest;
    });
    const others = this.instruments.filter((item) => item.isContract !== isContract);
    this.instruments = isContract ? [...others, ...listed] : [...listed, ...others];
    markChanged("market", "connection");
  }

  /** Throws unless a market could be opened; the socket then retries. */
  private async openFirst(wanted: string | null): Promise<void> {
    // A failed request must not open another market than the wanted one. The market list loads what is missing.
    const wantsContract = wanted?.endsWith(".P") ?? false;
    await Promise.all([
      this.loadInstruments(wantsContract),
      this.loadInstruments(!wantsContract).catch(() => undefined),
    ]);
    const instrument =
      this.instruments.find((item) => item.name === wanted) ??
      this.instruments.find((item) => item.status !== "BREAK") ??
      this.instruments[0];
    if (!instrument) {
      throw new Error("the node has no market yet");
    }
    if (!this.feed) {
      this.openFeed(instrument);
    }
  }

  private openFeed(instrument: Instrument): void {
    this.feed?.interrupt();
    this.feed = new Feed(instrument, (endpoint, parameters) =>
      this.get(apiPath(instrument.isContract, endpoint), { symbol: instrument.symbol, ...parameters }),
    );
    this.openCandles(this.feed, this.chosenInterval ?? "1m");
    markChanged("market", "book", "trades", "ticker", "connection");
  }

  private openCandles(feed: Feed, interval: Interval): void {
    this.candles?.interrupt();
    const candles = new CandleHistory(interval, feed.request, () => {
      if (this.chosenInterval === null && interval === "1m" && candles.rows.length < NEW_MARKET_CANDLES) {
        this.openCandles(feed, "1s");
      }
    });
    this.candles = candles;
    markChanged("candles");
    this.updateSubscriptions();
  }

  private setDown(): void {
    this.isDown = true;
    this.feed?.interrupt();
    this.candles?.interrupt();
    markChanged("connection");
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

  /** Loads the nodes to fail over to. A standalone exchange announces no leader and has no other nodes. */
  private async readNodes(): Promise<void> {
    const status = await this.get<{ members?: { rest: string }[] }>("/cluster/v1/status", {}).catch(
      () => null,
    );
    if (!status) {
      return;
    }
    const others = (status.members ?? []).map(({ rest }) =>
      rest.includes("://") ? rest : `${location.protocol}//${rest}`,
    );
    this.nodes = [...new Set([location.origin, ...others])];
  }

  /** Subscribes to the streams that the page shows now, and unsubscribes from the others. */
  private updateSubscriptions(): void {
    const { socket, feed, candles } = this;
    if (!socket?.isOpen || !feed || !candles) {
      return;
    }
    const candleStream = `${feed.instrument.symbol.toLowerCase()}@kline_${candles.interval}`;
    const wanted = [...feed.streams, candleStream, LEADER_STREAM];
    const added = wanted.filter((stream) => !this.subscribed.includes(stream));
    const removed = this.subscribed.filter((stream) => !wanted.includes(stream));
    this.subscribed = wanted;
    const ignore = () => undefined; // a reconnect subscribes again
    if (removed.length > 0) {
      socket.request("UNSUBSCRIBE", removed).catch(ignore);
    }
    socket.request("SUBSCRIBE", added).then((response) => {
      if (!("result" in response)) {
        socket.restartLater();
        return;
      }
      if (feed === this.feed && feed.streams.some((stream) => added.includes(stream))) {
        feed.start();
      }
      if (candles === this.candles) {
        candles.start();
      }
    }, ignore);
  }

  private receive(stream: string, data: Record<string, unknown>): void {
    this.lastMessageAt = Date.now();
    if (stream === LEADER_STREAM) {
      this.leader = data as unknown as Leader;
      void this.readNodes();
      markChanged("connection");
      this.onLeader();
      return;
    }
    if (data.s !== this.instrument?.symbol) {
      return;
    }
    if (data.e === "kline") {
      const { t, i, o, h, l, c, v } = data.k as Record<string, unknown>;
      if (i === this.candles?.interval) {
        this.candles?.update(toCandle([t, o, h, l, c, v]));
      }
    } else {
      this.feed?.receive(data);
    }
  }
}

export const market = new Market();
