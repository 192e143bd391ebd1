// What the exchange would refuse about an order, said before it is sent.
import { type Decimal, ONE } from "../common/decimal.ts";
import type { Word } from "../common/i18n.ts";
import type { Instrument } from "../market/instrument.ts";
import type { Surroundings, Wish } from "./draft.ts";

export interface Problem {
  word: Word;
  value?: Decimal;
}

/** How much worse than its trigger the price of a stop may be that names no price. */
export const STOP_RANGE = ONE / 20n; // 5 %
export const TRAIL_UNIT = ONE / 10_000n;
const [LEAST_TRAIL, MOST_TRAIL] = [10n, 2_000n]; // of these units

export function tickProblem(price: Decimal | null, { tick }: Instrument): Problem | null {
  return price !== null && price % tick !== 0n ? { word: "tickError", value: tick } : null;
}

export function trailProblem(trail: Decimal, { trails }: Instrument): Problem | null {
  const units = trail / TRAIL_UNIT;
  const isValid = trails && trail % TRAIL_UNIT === 0n && units >= LEAST_TRAIL && units <= MOST_TRAIL;
  return isValid ? null : { word: "trailError" };
}

export function triggerProblem({ trigger, trail }: Wish, { instrument, last }: Surroundings): Problem | null {
  if (trail !== null) {
    return trailProblem(trail, instrument);
  }
  return trigger === last ? { word: "triggerError" } : tickProblem(trigger, instrument);
}

/** The profit must lie on the side of the last price where the order gains, and the trigger on the other one. */
export function profitProblem(wish: Wish, { instrument, last }: Surroundings): Problem | null {
  const { profit, trigger } = wish;
  if (profit === null) {
    return null;
  }
  const gains = (price: Decimal) => (wish.side === "SELL" ? price > last : price < last);
  return !gains(profit) || (trigger !== null && gains(trigger))
    ? { word: "profitError" }
    : tickProblem(profit, instrument);
}

/** `value`: what the order is worth. */
export function amountProblem(wish: Wish, rules: Instrument, value: Decimal): Problem | null {
  const amount = wish.amount ?? 0n;
  const problem = amount > 0n && !wish.inQuote ? lotProblem(amount, rules) : null;
  return (
    problem ?? (value > 0n && value < rules.minValue ? { word: "lowValue", value: rules.minValue } : null)
  );
}

function lotProblem(amount: Decimal, { lot, minAmount }: Instrument): Problem | null {
  if (amount % lot !== 0n) {
    return { word: "lotError", value: lot };
  }
  return amount < minAmount ? { word: "lowAmount", value: minAmount } : null;
}

/** The part of an iceberg that the book shows. */
export function shownProblem({ shown, amount }: Wish, rules: Instrument): Problem | null {
  if (shown === null || amount === null) {
    return null;
  }
  if (shown > amount) {
    return { word: "shownHigh", value: amount };
  }
  const least = amount / rules.parts;
  return shown === 0n || shown * rules.parts < amount
    ? { word: "shownLow", value: least + ((rules.lot - (least % rules.lot)) % rules.lot) }
    : lotProblem(shown, rules);
}
