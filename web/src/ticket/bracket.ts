// A bracket attaches exits to an order: they close the filled amount at a take-profit price or a stop-loss price,
// whichever the market reaches first.
import { type Decimal, multiply, ONE, roundDown } from "../common/decimal.ts";
import type { Bracket, MarketContext, OrderDraft } from "./draft.ts";
import { directionError, STOP_SLIPPAGE, tickError, trailError, type ValidationError } from "./validation.ts";

/** The expected fill of the buy order. */
export interface Entry {
  amount: Decimal; // after the fee
  cost: Decimal;
  price: Decimal; // the average price; 0 if not known yet
}

export interface BracketEstimate {
  /** The PnL of each exit, after all fees on spot and before them in a contract; null if not known yet. */
  profit: Decimal | null;
  stop: Decimal | null;
  profitError: ValidationError | null;
  stopError: ValidationError | null;
}

/** A contract's exits are open before the order fills at `price`, so they must also lie beyond the last price. */
export function estimateFuturesBracket(
  { bracket, side, amount }: OrderDraft,
  price: Decimal,
  { instrument, last }: MarketContext,
): BracketEstimate {
  const { profit = null, stop = null } = bracket ?? {};
  const isLong = side === "BUY";
  const pnlAt = (exit: Decimal | null) =>
    exit === null || !amount || price === 0n ? null : multiply(amount, isLong ? exit - price : price - exit);
  const errorAt = (exit: Decimal | null, isAbove: boolean) => {
    const bound = last === 0n || (price > 0n && price > last === isAbove) ? price : last;
    return (
      tickError(exit, instrument) ??
      (exit === null || bound === 0n ? null : directionError(exit, isAbove, bound))
    );
  };
  return {
    profit: pnlAt(profit),
    stop: pnlAt(stop),
    profitError: errorAt(profit, isLong),
    stopError: errorAt(stop, !isLong),
  };
}

export function estimateBracket(bracket: Bracket, entry: Entry, context: MarketContext): BracketEstimate {
  const { instrument, fees } = context;
  const { profit, trail } = bracket;
  const { price, cost } = entry;
  const stop = bracket.stop ?? (trail === null || price === 0n ? null : multiply(price, ONE - trail));
  const amount = roundDown(entry.amount, instrument.lot);
  const pnlAt = (exitPrice: Decimal | null, fee: Decimal) =>
    exitPrice === null || amount === 0n || price === 0n
      ? null
      : multiply(multiply(amount, exitPrice), ONE - fee) - cost;
  /** The exchange expires an exit below the minimum amount or notional, which would leave the buy unprotected. */
  const isBelowMinimum = (worstPrice: Decimal) =>
    entry.amount > 0n &&
    (amount < instrument.minAmount || multiply(amount, worstPrice) < instrument.minNotional);

  let profitError = tickError(profit, instrument);
  if (profit !== null && profit <= price) {
    profitError = { textKey: "profitLow", value: price };
  }
  let stopError = trail === null ? tickError(bracket.stop, instrument) : trailError(trail, instrument);
  if (bracket.stop !== null && price > 0n && bracket.stop >= price) {
    stopError = { textKey: "stopHigh", value: price };
  }
  if (profit !== null && isBelowMinimum(profit)) {
    profitError ??= { textKey: "exitTooSmall" };
  }
  if (stop !== null && isBelowMinimum(multiply(stop, ONE - STOP_SLIPPAGE))) {
    stopError ??= { textKey: "exitTooSmall" };
  }
  return {
    profit: pnlAt(profit, fees.maker),
    stop: pnlAt(stop, fees.taker),
    profitError,
    stopError,
  };
}
