// What an order would do: checked against the symbol's rules, the user's money and the page's own book, exactly.

import { type Decimal, divide, multiply, ONE, roundDown, smaller } from "../common/decimal.ts";
import type { Word } from "../common/i18n.ts";
import { type Level, take } from "../market/book.ts";
import { type Outlook, outlookOf } from "./bracket.ts";
import type { Surroundings, Wish } from "./draft.ts";
import {
  amountProblem,
  type Problem,
  profitProblem,
  STOP_RANGE,
  shownProblem,
  tickProblem,
  triggerProblem,
} from "./validation.ts";

export interface Plan {
  amount: Decimal; // of the base asset
  filled: Decimal; // at once
  average: Decimal;
  worst: Decimal;
  waits: Decimal;
  fee: Decimal; // of the asset that is received
  gets: Decimal;
  gives: Decimal;
  triggerProblem: Problem | null;
  profitProblem: Problem | null;
  priceProblem: Problem | null;
  amountProblem: Problem | null;
  shownProblem: Problem | null;
  moneyProblem: boolean;
  /** What the sale brings in that protects the purchase. */
  outlook: Outlook | null;
  /** What the user should hear before the order is sent: the loss against the middle, in the quote asset. */
  warning: { word: Word; loss: Decimal; percent: string } | null;
}

const MARKET_WARNING = ONE / 200n; // 0.5 %
const LIMIT_WARNING = ONE / 50n; // 2 %

export function middleOf(bids: readonly Level[], asks: readonly Level[]): Decimal | null {
  const [bid, ask] = [bids[0], asks[0]];
  return bid && ask ? (bid.price + ask.price) / 2n : null;
}

export function planOf(wish: Wish, around: Surroundings): Plan {
  const { instrument, fees, free } = around;
  const isBuy = wish.side === "BUY";
  const levels = isBuy ? around.asks : around.bids;
  const limit = limitOf(wish, around.last);
  const typed = wish.amount ?? 0n;
  const none = { amount: 0n, cost: 0n, worst: 0n };
  const isReady = typed > 0n && (wish.kind === "market" || limit !== null);
  let taken = none;
  if (isReady && wish.kind !== "stop" && !(wish.kind === "limit" && wish.postOnly)) {
    taken = take(levels, wish.inQuote ? { cost: typed } : { amount: typed }, limit, isBuy);
  }
  if (wish.kind === "limit" && wish.timeInForce === "FOK" && taken.amount < typed) {
    taken = none;
  }
  const amount = wish.inQuote ? roundDown(taken.amount, instrument.lot) : typed;
  const waits = wish.kind !== "market" && wish.timeInForce === "GTC" ? amount - taken.amount : 0n;
  const bounded = limit === null ? taken.cost : multiply(amount, limit);
  const rate = waits > 0n && fees.maker > fees.taker ? fees.maker : fees.taker;
  const received = isBuy ? amount : bounded;
  const fee = multiply(received, rate);
  const gives = isBuy ? bounded : amount;
  const has = isBuy ? free?.quote : free?.base;
  const cost = taken.cost + multiply(amount - taken.amount, limit ?? 0n);
  const price = amount > 0n && isReady ? divide(cost, amount) : (wish.price ?? 0n);
  return {
    amount,
    filled: taken.amount,
    average: divide(taken.cost, taken.amount),
    worst: taken.worst,
    waits,
    fee,
    gets: received - fee,
    gives,
    triggerProblem: triggerProblem(wish, around),
    profitProblem: profitProblem(wish, around),
    priceProblem: tickProblem(wish.price, instrument),
    amountProblem: typed > 0n ? amountProblem(wish, instrument, bounded) : null,
    shownProblem: shownProblem(wish, instrument),
    moneyProblem: has !== undefined && (isBuy && wish.inQuote ? typed : gives) > has,
    outlook: wish.protection && outlookOf(wish.protection, { amount: received - fee, cost, price }, around),
    warning: isReady && wish.kind !== "stop" ? warningOf(wish, around, taken, typed) : null,
  };
}

/** The worst price at which the order may trade; null: any. */
function limitOf({ kind, side, price, trigger, trail }: Wish, last: Decimal): Decimal | null {
  const [far, range] =
    side === "BUY" ? [ONE + (trail ?? 0n), ONE + STOP_RANGE] : [ONE - (trail ?? 0n), ONE - STOP_RANGE];
  const from = trigger ?? (trail === null ? null : multiply(last, far));
  if (kind === "stop" && from !== null && price === null) {
    return multiply(from, range);
  }
  return kind === "market" ? null : price;
}

function warningOf(
  wish: Wish,
  { bids, asks }: Surroundings,
  taken: { amount: Decimal; cost: Decimal },
  typed: Decimal,
): Plan["warning"] {
  const middle = middleOf(bids, asks);
  if (middle === null) {
    return null;
  }
  const isBuy = wish.side === "BUY";
  const price = wish.kind === "limit" ? wish.price : divide(taken.cost, taken.amount);
  const worse = price === null || price === 0n ? 0n : isBuy ? price - middle : middle - price;
  const part = divide(worse, middle);
  const percent = `${(part * 100n * 100n) / ONE / 100n}.${String(((part * 100n * 100n) / ONE) % 100n).padStart(2, "0")}`;
  const ofAmount = wish.kind === "limit" && !wish.inQuote ? typed : taken.amount;
  const loss = multiply(worse, ofAmount);
  if (wish.kind === "market" && (wish.inQuote ? taken.cost + middle / 1000n < typed : taken.amount < typed)) {
    return { word: "warnDeep", loss, percent };
  }
  const bound = wish.kind === "limit" ? LIMIT_WARNING : MARKET_WARNING;
  return part >= bound && !(wish.kind === "limit" && wish.postOnly)
    ? { word: "warnPrice", loss, percent }
    : null;
}

/** The amount for a part, in hundredths, of what is free. */
export function shareOf(hundredths: bigint, wish: Wish, around: Surroundings): Decimal {
  const { free, instrument, asks, last } = around;
  if (!free) {
    return 0n;
  }
  if (wish.side === "SELL") {
    return roundDown((free.base * hundredths) / 100n, instrument.lot);
  }
  const money = (free.quote * hundredths) / 100n;
  if (wish.inQuote) {
    return roundDown(money, instrument.tick);
  }
  const limit = limitOf(wish, last);
  if (limit) {
    return roundDown(divide(money, limit), instrument.lot);
  }
  // The market may move before the order arrives.
  const careful = smaller(money, free.quote - free.quote / 500n);
  return roundDown(take(asks, { cost: careful }, null, true).amount, instrument.lot);
}
