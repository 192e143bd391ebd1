// The margin arithmetic of a futures position, by the rules of docs/trade/futures.md.
import { AMOUNT_UNIT, type Decimal, divide, min, multiply, ONE, roundDown } from "../common/decimal.ts";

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
    const price = roundDown(
      divide(cost - collateral - deduction, amount - multiply(abs(amount), rate)),
      AMOUNT_UNIT,
    );
    if (price > 0n && multiply(abs(amount), price) >= floor) {
      found = price;
    }
  }
  return found;
}

/** The PnL, before fees, of closing `size` of a position at this price. */
export const pnlAt = ({ amount, entryPrice }: Position, price: Decimal, size = abs(amount)): Decimal =>
  multiply(size, amount > 0n ? price - entryPrice : entryPrice - price);

/** A position with its figures at the mark price. */
interface MarkedPosition extends Position {
  unrealisedPnl: Decimal;
  initial: Decimal;
  maintenance: Decimal;
}

/** The unrealised PnL as a fraction of the initial margin at the entry price. */
export const returnOnEquity = ({ unrealisedPnl, amount, entryPrice, leverage }: MarkedPosition): Decimal =>
  divide(unrealisedPnl * leverage, multiply(abs(amount), entryPrice));

/** The maintenance margin of the position's margin group as a fraction of its equity. Liquidation starts at 1. */
export function marginRatio(position: MarkedPosition, all: MarkedPosition[], crossWallet: Decimal): Decimal {
  const group = position.margin === null ? all.filter(({ margin }) => margin === null) : [position];
  const equity = group.reduce((sum, item) => sum + item.unrealisedPnl, position.margin ?? crossWallet);
  const maintenance = group.reduce((sum, item) => sum + item.maintenance, 0n);
  return equity > maintenance ? divide(maintenance, equity) : ONE;
}

/** The isolated margin beyond the initial margin and any unrealised loss. Unrealised profit cannot be removed. */
export function removableMargin({ margin, unrealisedPnl, initial }: MarkedPosition): Decimal {
  const spare = (margin ?? 0n) + min(0n, unrealisedPnl) - initial;
  return spare > 0n ? spare : 0n;
}
