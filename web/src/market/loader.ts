// Loads one piece of market data, retries until it succeeds, and knows how current the data is.
import { type LoadState, retryDelayMs } from "../common/resource.ts";

const HIDDEN_CHECK_MS = 500;

/** Sends a public GET request to the spot or futures API of one market. */
export type MarketRequest = <T>(endpoint: string, parameters?: Record<string, string>) => Promise<T>;

interface Job<T> {
  load: () => Promise<T>;
  /** Never receives a response that arrives after `stop` or another `start`. Throws to have the load retried. */
  apply: (value: T) => void;
  /** Called after each attempt and each change of state. */
  changed: () => void;
  /** Loads again this long after each success, while the tab is visible. */
  refreshMs?: number;
}

export class Loader<T> {
  state: LoadState = "loading";

  private readonly job: Job<T>;
  private generation = 0;
  private timer = 0;

  constructor(job: Job<T>) {
    this.job = job;
  }

  start(): void {
    this.stop();
    void this.attempt(this.generation, 0);
  }

  stop(): void {
    this.generation++;
    window.clearTimeout(this.timer);
  }

  /** Stops, and reports the data as stale or missing until a later `start` succeeds. */
  interrupt(): void {
    this.stop();
    this.fail();
  }

  private fail(): void {
    this.state = afterFailure(this.state);
    this.job.changed();
  }

  private async attempt(generation: number, failures: number): Promise<void> {
    try {
      const value = await this.job.load();
      if (generation === this.generation) {
        this.job.apply(value);
        this.state = "ready";
        if (this.job.refreshMs) {
          this.schedule(this.job.refreshMs, 0);
        }
        this.job.changed();
      }
    } catch {
      if (generation === this.generation) {
        this.schedule(retryDelayMs(failures + 1), failures + 1);
        this.fail();
      }
    }
  }

  private schedule(delayMs: number, failures: number): void {
    this.timer = window.setTimeout(() => {
      if (document.hidden) {
        this.schedule(HIDDEN_CHECK_MS, failures);
      } else {
        void this.attempt(this.generation, failures);
      }
    }, delayMs);
  }
}

export const afterFailure = (state: LoadState): LoadState =>
  state === "ready" || state === "stale" ? "stale" : "failed";
