// An exact copy of a symbol's order book, kept as docs/api.md describes: a snapshot, then every change after it.
import { type Decimal, parse } from "../common/decimal.ts";

export interface Level {
  price: Decimal;
  amount: Decimal;
}

export interface DepthChange {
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
  /** The book is exact up to this number; 0: there is no snapshot yet. */
  exactAt = 0;
  private early: DepthChange[] = [];

  /** False: a change is missing, so the book needs a new snapshot. */
  apply(change: DepthChange): boolean {
    if (this.exactAt === 0) {
      this.early.push(change);
      return true;
    }
    if (change.u <= this.exactAt) {
      return true;
    }
    if (change.U > this.exactAt + 1) {
      return false;
    }
    for (const [price, amount] of change.b) {
      set(this.bids, parse(price), parse(amount), -1n);
    }
    for (const [price, amount] of change.a) {
      set(this.asks, parse(price), parse(amount), 1n);
    }
    this.exactAt = change.u;
    return true;
  }

  /** False as above. */
  begin(snapshot: DepthSnapshot): boolean {
    const level = ([price, amount]: [string, string]) => ({ price: parse(price), amount: parse(amount) });
    this.bids = snapshot.bids.map(level);
    this.asks = snapshot.asks.map(level);
    this.exactAt = snapshot.lastUpdateId;
    return this.early.splice(0).every((change) => this.apply(change));
  }

  /** The old levels stay, to be shown as old, until the next snapshot. */
  forgetChanges(): void {
    this.exactAt = 0;
    this.early = [];
  }
}

/** `direction`: 1n if prices rise from the best one on, -1n if they fall. */
function set(levels: Level[], price: Decimal, amount: Decimal, direction: 1n | -1n): void {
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

/** The first `count` groups of levels. A group has the price that is worse for the taker. */
export function grouped(levels: readonly Level[], step: Decimal, up: boolean, count: number): Level[] {
  const groups: Level[] = [];
  for (const { price, amount } of levels) {
    const at = groupOf(price, step, up);
    const last = groups.at(-1);
    if (last?.price === at) {
      last.amount += amount;
    } else if (groups.length === count) {
      break;
    } else {
      groups.push({ price: at, amount });
    }
  }
  return groups;
}

export function groupOf(price: Decimal, step: Decimal, up: boolean): Decimal {
  const below = price - (price % step);
  return up && below !== price ? below + step : below;
}

export interface Taken {
  amount: Decimal;
  cost: Decimal;
  worst: Decimal;
}

/** What a taker gets at once: up to `amount`, or for up to `cost` of the quote asset, and not beyond `limit`. */
export function take(
  levels: readonly Level[],
  wanted: { amount: Decimal } | { cost: Decimal },
  limit: Decimal | null,
  up: boolean,
): Taken {
  const taken = { amount: 0n, cost: 0n, worst: 0n };
  for (const { price, amount } of levels) {
    if (limit !== null && (up ? price > limit : price < limit)) {
      break;
    }
    const left =
      "amount" in wanted ? wanted.amount - taken.amount : ((wanted.cost - taken.cost) * 100_000_000n) / price;
    if (left <= 0n) {
      break;
    }
    const part = left < amount ? left : amount;
    taken.amount += part;
    taken.cost += (part * price) / 100_000_000n;
    taken.worst = price;
  }
  return taken;
}
