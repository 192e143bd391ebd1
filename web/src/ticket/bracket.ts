// A bracket attaches exits to a buy order: they sell the bought amount at a take-profit price or a stop-loss price,
// whichever the market reaches first.
import { type Decimal, multiply, ONE, roundDown } from "../common/decimal.ts";
import type { Bracket, MarketContext } from "./draft.ts";
import { STOP_SLIPPAGE, tickError, trailError, type ValidationError } from "./validation.ts";

/** The expected fill of the buy order. */
export interface Entry {
  amount: Decimal; // after the fee
  cost: Decimal;
  price: Decimal; // the average price; 0 if not known yet
}

export interface BracketEstimate {
  /** The PnL of each exit after all fees; null if not known yet. */
  profit: Decimal | null;
  stop: Decimal | null;
  profitError: ValidationError | null;
  stopError: ValidationError | null;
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
