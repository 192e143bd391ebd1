// The sale that protects a purchase: what was bought is sold at a profit or at a stop, whichever comes first.
import { type Decimal, multiply, ONE, roundDown } from "../common/decimal.ts";
import type { Protection, Surroundings } from "./draft.ts";
import { type Problem, STOP_RANGE, tickProblem, trailProblem } from "./validation.ts";

/** The purchase as it is expected. */
export interface Purchase {
  amount: Decimal; // after the fee
  cost: Decimal;
  price: Decimal; // on average; 0: not known yet
}

export interface Outlook {
  /** What the sale would bring in more than the purchase has cost, after all fees; null: not known yet. */
  profit: Decimal | null;
  stop: Decimal | null;
  profitProblem: Problem | null;
  stopProblem: Problem | null;
}

export function outlookOf(protection: Protection, purchase: Purchase, around: Surroundings): Outlook {
  const { instrument, fees } = around;
  const { profit, trail } = protection;
  const { price, cost } = purchase;
  const stop = protection.stop ?? (trail === null || price === 0n ? null : multiply(price, ONE - trail));
  const amount = roundDown(purchase.amount, instrument.lot);
  const result = (at: Decimal | null, fee: Decimal) =>
    at === null || amount === 0n || price === 0n ? null : multiply(multiply(amount, at), ONE - fee) - cost;
  /** The exchange ends a sale that is worth too little, and nothing would be protected. */
  const isLittle = (least: Decimal) =>
    purchase.amount > 0n && (amount < instrument.minAmount || multiply(amount, least) < instrument.minValue);

  let profitProblem = tickProblem(profit, instrument);
  if (profit !== null && profit <= price) {
    profitProblem = { word: "profitLow", value: price };
  }
  let stopProblem =
    trail === null ? tickProblem(protection.stop, instrument) : trailProblem(trail, instrument);
  if (protection.stop !== null && price > 0n && protection.stop >= price) {
    stopProblem = { word: "stopHigh", value: price };
  }
  if (profit !== null && isLittle(profit)) {
    profitProblem ??= { word: "littleLeft" };
  }
  if (stop !== null && isLittle(multiply(stop, ONE - STOP_RANGE))) {
    stopProblem ??= { word: "littleLeft" };
  }
  return {
    profit: result(profit, fees.maker),
    stop: result(stop, fees.taker),
    profitProblem,
    stopProblem,
  };
}
