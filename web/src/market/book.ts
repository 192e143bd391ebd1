// An exact copy of a symbol's order book, maintained as docs/trade/api.md describes: a snapshot, then every later update.
import { type Decimal, ONE, parse } from "../common/decimal.ts";

export interface Level {
  price: Decimal;
  amount: Decimal;
}

export interface DepthUpdate {
  U: number;
  u: number;
  b: [string, string][];
  a: [string, string][];
}

export interface DepthSnapshot {
  lastUpdateId: number;
  bids: [string, string][];
  asks: [string, string][];
}

export class Book {
  /** Best price first. */
  bids: Level[] = [];
  asks: Level[] = [];
  /** The ID of the last applied update; 0 until the snapshot arrives. */
  lastUpdateId = 0;
  private buffered: DepthUpdate[] = [];

  /** Returns false if an update is missing; the book then needs a new snapshot. */
  apply(update: DepthUpdate): boolean {
    if (this.lastUpdateId === 0) {
      this.buffered.push(update);
      return true;
    }
    if (update.u <= this.lastUpdateId) {
      return true;
    }
    if (update.U > this.lastUpdateId + 1) {
      return false;
    }
    for (const [price, amount] of update.b) {
      setLevel(this.bids, parse(price), parse(amount), -1n);
    }
    for (const [price, amount] of update.a) {
      setLevel(this.asks, parse(price), parse(amount), 1n);
    }
    this.lastUpdateId = update.u;
    return true;
  }

  /** Loads the snapshot and applies the buffered updates. Returns false if an update is missing. */
  loadSnapshot(snapshot: DepthSnapshot): boolean {
    const level = ([price, amount]: [string, string]) => ({ price: parse(price), amount: parse(amount) });
    this.bids = snapshot.bids.map(level);
    this.asks = snapshot.asks.map(level);
    this.lastUpdateId = snapshot.lastUpdateId;
    return this.buffered.splice(0).every((update) => this.apply(update));
  }

  /** Waits for a new snapshot. The old levels remain until then, and the page shows them as stale. */
  invalidate(): void {
    this.lastUpdateId = 0;
    this.buffered = [];
  }
}

/** `direction`: 1n if prices ascend from the best level, -1n if they descend. */
function setLevel(levels: Level[], price: Decimal, amount: Decimal, direction: 1n | -1n): void {
  let low = 0;
  let high = levels.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (((levels[middle] as Level).price - price) * direction < 0n) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  const found = levels[low]?.price === price;
  if (amount === 0n) {
    levels.splice(low, found ? 1 : 0);
  } else {
    levels.splice(low, found ? 1 : 0, { price, amount });
  }
}

/** Aggregates levels into at most `count` groups, rounding each price against the taker. */
export function groupLevels(levels: readonly Level[], step: Decimal, isAsk: boolean, count: number): Level[] {
  const groups: Level[] = [];
  for (const { price, amount } of levels) {
    const group = groupPrice(price, step, isAsk);
    const last = groups.at(-1);
    if (last?.price === group) {
      last.amount += amount;
    } else if (groups.length === count) {
      break;
    } else {
      groups.push({ price: group, amount });
    }
  }
  return groups;
}

export function groupPrice(price: Decimal, step: Decimal, isAsk: boolean): Decimal {
  const below = price - (price % step);
  return isAsk && below !== price ? below + step : below;
}

export interface Sweep {
  amount: Decimal;
  cost: Decimal;
  worst: Decimal;
}

/** What a taker would fill immediately: up to `amount`, or up to `cost` in the quote asset, within `limit`. */
export function sweep(
  levels: readonly Level[],
  wanted: { amount: Decimal } | { cost: Decimal },
  limit: Decimal | null,
  isAsk: boolean,
): Sweep {
  const swept = { amount: 0n, cost: 0n, worst: 0n };
  for (const { price, amount } of levels) {
    if (limit !== null && (isAsk ? price > limit : price < limit)) {
      break;
    }
    const left =
      "amount" in wanted ? wanted.amount - swept.amount : ((wanted.cost - swept.cost) * ONE) / price;
    if (left <= 0n) {
      break;
    }
    const part = left < amount ? left : amount;
    swept.amount += part;
    swept.cost += (part * price) / ONE;
    swept.worst = price;
  }
  return swept;
}
