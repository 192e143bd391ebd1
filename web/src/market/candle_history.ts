// The candles of one market at one interval: the latest page, live updates, and older pages on demand.
import { markChanged } from "../common/changes.ts";
import type { LoadState } from "../common/resource.ts";
import { addCandle, type Candle, type Interval, joinCandles, toCandle } from "./candles.ts";
import { Loader, type MarketRequest } from "./loader.ts";

const PAGE_SIZE = 500;

export class CandleHistory {
  /** Oldest first. Live updates change the end of this array; any other change replaces the array. */
  rows: Candle[] = [];

  /** The updates that arrived while the latest page was loading. */
  private buffered: Candle[] = [];
  private hasOlder = false;
  private older: Loader<Candle[]> | null = null;
  private readonly latest = new Loader({
    load: () => {
      this.buffered = this.buffered.slice(-2); // the response covers the earlier ones
      return this.loadPage({});
    },
    apply: (page) => {
      this.hasOlder = page.length === PAGE_SIZE;
      this.rows = joinCandles(this.rows, page);
      for (const candle of this.buffered.splice(0)) {
        addCandle(this.rows, candle);
      }
      this.onLoaded();
    },
    changed: () => markChanged("candles"),
  });

  constructor(
    readonly interval: Interval,
    private readonly request: MarketRequest,
    private readonly onLoaded: () => void,
  ) {}

  get state(): LoadState {
    return this.older?.state ?? this.latest.state;
  }

  /** Call once the candle stream is subscribed. */
  start(): void {
    this.latest.start();
  }

  interrupt(): void {
    this.older?.stop();
    this.older = null;
    this.latest.interrupt();
  }

  update(candle: Candle): void {
    addCandle(this.latest.state === "ready" ? this.rows : this.buffered, candle);
    markChanged("candles");
  }

  /** Loads the page before the oldest candle, unless there is none or another load is in progress. */
  loadOlder(): void {
    const oldest = this.rows[0];
    if (!oldest || !this.hasOlder || this.state !== "ready") {
      return;
    }
    this.older = new Loader({
      load: () => this.loadPage({ endTime: String(oldest.time - 1) }),
      apply: (page) => {
        this.hasOlder = page.length === PAGE_SIZE;
        this.rows = [...page, ...this.rows];
        this.older = null;
      },
      changed: () => markChanged("candles"),
    });
    this.older.start();
    markChanged("candles");
  }

  private async loadPage(range: Record<string, string>): Promise<Candle[]> {
    const parameters = { interval: this.interval, limit: String(PAGE_SIZE), ...range };
    return (await this.request<unknown[][]>("klines", parameters)).map(toCandle);
  }
}
