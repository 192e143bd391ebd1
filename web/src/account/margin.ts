// How a fill changes a futures position, by the rules of docs/futures.md.
import { type Decimal, divide, min, multiply } from "../common/decimal.ts";

export interface Position {
  /** Negative for a short position. */
  amount: Decimal;
  entryPrice: Decimal;
  /** The isolated margin; null for a cross position. */
  margin: Decimal | null;
  leverage: bigint;
}

/** A margin tier. From a notional of `floor` up, the maintenance margin is `notional · rate − deduction`. */
export interface Tier {
  floor: Decimal;
  rate: Decimal;
  deduction: Decimal;
  leverage: number;
}

export interface Execution {
  /** Negative for a sell. */
  amount: Decimal;
  price: Decimal;
  fee: Decimal;
}

export interface FillResult {
  position: Position;
  /** The margin required for the part of the fill that opens a position. */
  initialMargin: Decimal;
  /** Excludes the fee. */
  realisedPnl: Decimal;
}

export const abs = (amount: Decimal): Decimal => (amount < 0n ? -amount : amount);

/** A fill first closes an opposite position, then opens a position with the remainder. */
export function applyFill(before: Position, fill: Execution): FillResult {
  const size = abs(before.amount);
  const closed = before.amount * fill.amount < 0n ? min(size, abs(fill.amount)) : 0n;
  const [kept, opened] = [size - closed, abs(fill.amount) - closed];
  const gain = multiply(closed, fill.price - before.entryPrice);
  const initialMargin = multiply(opened, fill.price) / before.leverage;
  const amount = before.amount + fill.amount;
  const entryPrice = amount === 0n ? 0n : (kept * before.entryPrice + opened * fill.price) / abs(amount);
  let { margin } = before;
  if (margin !== null) {
    margin = amount === 0n ? 0n : (size === 0n ? 0n : (margin * kept) / size) + initialMargin - fill.fee;
  }
  return {
    position: { ...before, amount, entryPrice, margin },
    initialMargin,
    realisedPnl: before.amount < 0n ? -gain : gain,
  };
}

/** The mark price at which `collateral` plus unrealised PnL falls to the maintenance margin; 0 if there is none. */
export function liquidationPrice(
  { amount, entryPrice }: Position,
  collateral: Decimal,
  tiers: Tier[],
): Decimal {
  const cost = multiply(amount, entryPrice);
  let found = 0n;
  for (const { floor, rate, deduction } of tiers) {
    const price = divide(cost - collateral - deduction, amount - multiply(abs(amount), rate));
    if (price > 0n && multiply(abs(amount), price) >= floor) {
      found = price;
    }
  }
  return found;
}
