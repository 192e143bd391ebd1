// The account's spot balances, kept current by the user data stream.
import { markChanged } from "../common/changes.ts";
import { type Decimal, parse } from "../common/decimal.ts";
import { retryDelayMs } from "../common/resource.ts";
import { type ApiResponse, ConnectionLost } from "../common/socket.ts";
import { market } from "../market/market.ts";

export interface Balance {
  free: Decimal;
  locked: Decimal;
}

export type BalanceRow = Record<"asset" | "free" | "locked", string>;
/** An event's asset, free amount and locked amount. */
export type BalanceChange = Record<"a" | "f" | "l", string>;

/** A read has weight 20, so a busy account uses at most a fifth of the default rate limit. */
const MIN_READ_INTERVAL_MS = 1_000;

export function parseBalances(rows: BalanceRow[]): Map<string, Balance> {
  return new Map(
    rows.map(({ asset, free, locked }) => [asset, { free: parse(free), locked: parse(locked) }]),
  );
}

export class SpotBalances {
  byAsset = new Map<string, Balance>();

  /** Whether an edge adds up several clusters' wallets. An event of a 0.4 node covers only one of them. Null: not known yet. */
  private isMerged: boolean | null = null;
  private isOutdated = false;
  private isReading = false;

  constructor(private readonly requestStatus: () => Promise<ApiResponse>) {}

  /** Throws if the request fails. */
  async read(): Promise<void> {
    if (this.isMerged === null) {
      void this.detectMerging();
    }
    const { result, error } = await this.requestStatus();
    if (error) {
      throw new Error(error.msg);
    }
    this.byAsset = parseBalances((result as { balances: BalanceRow[] }).balances);
    markChanged("account");
  }

  update(changes: BalanceChange[]): void {
    if (this.isMerged !== false) {
      this.readSoon();
      return;
    }
    if (changes.some(({ a }) => !this.byAsset.has(a))) {
      this.readSoon(); // a renamed asset must not stay under its old name too
    }
    for (const { a, f, l } of changes) {
      this.byAsset.set(a, { free: parse(f), locked: parse(l) });
    }
    markChanged("account");
  }

  readSoon(): void {
    this.isOutdated = true;
    if (!this.isReading) {
      void this.readUntilCurrent();
    }
  }

  private async readUntilCurrent(): Promise<void> {
    this.isReading = true;
    let failures = 0;
    while (this.isOutdated) {
      this.isOutdated = false;
      try {
        await this.read();
        failures = 0;
      } catch (error) {
        failures++;
        this.isOutdated ||= !(error instanceof ConnectionLost); // a reconnect reads the balances itself
      }
      const pauseMs = Math.max(MIN_READ_INTERVAL_MS, retryDelayMs(failures));
      await new Promise((done) => window.setTimeout(done, pauseMs));
    }
    this.isReading = false;
  }

  /** An edge names its clusters in each merged response; this is the cheapest public one. */
  private async detectMerging(): Promise<void> {
    const response = await fetch(`${market.base}/api/v3/ticker/price`).catch(() => null);
    if (response?.ok) {
      this.isMerged = response.headers.has("X-Lockstep-Clusters");
    }
  }
}
