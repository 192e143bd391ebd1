// Estimates an order in exact arithmetic, from the symbol's rules, the user's balances and the local order book.

import { type Decimal, divide, min, multiply, ONE, roundDown } from "../common/decimal.ts";
import type { TextKey } from "../common/i18n.ts";
import { type Level, sweep } from "../market/book.ts";
import { type BracketEstimate, estimateBracket, estimateFuturesBracket } from "./bracket.ts";
import type { MarketContext, OrderDraft } from "./draft.ts";
import {
  activationError,
  amountError,
  displayQtyError,
  profitError,
  STOP_SLIPPAGE,
  tickError,
  triggerError,
  type ValidationError,
} from "./validation.ts";

export interface Estimate {
  amount: Decimal; // in the base asset
  filled: Decimal; // immediately
  average: Decimal;
  worst: Decimal;
  resting: Decimal;
  fee: Decimal; // in the asset received
  receives: Decimal;
  pays: Decimal;
  triggerError: ValidationError | null;
  activationError: ValidationError | null;
  profitError: ValidationError | null;
  priceError: ValidationError | null;
  amountError: ValidationError | null;
  displayQtyError: ValidationError | null;
  insufficientBalance: boolean;
  /** The PnL of the bracket's exits. */
  exits: BracketEstimate | null;
  /** A warning to confirm before sending. `loss` is measured against the mid price, in the quote asset. */
  warning: { textKey: TextKey; loss: Decimal; percent: string } | null;
}

const MARKET_WARNING = ONE / 200n; // 0.5 %
const LIMIT_WARNING = ONE / 50n; // 2 %

export function midPrice(bids: readonly Level[], asks: readonly Level[]): Decimal | null {
  const [bid, ask] = [bids[0], asks[0]];
  return bid && ask ? (bid.price + ask.price) / 2n : null;
}

export function estimateOrder(draft: OrderDraft, context: MarketContext): Estimate {
  const { instrument, fees, free } = context;
  const isBuy = draft.side === "BUY";
  const levels = isBuy ? context.asks : context.bids;
  const limit = worstAllowedPrice(draft, context.last);
  const typed = draft.amount ?? 0n;
  const none = { amount: 0n, cost: 0n, worst: 0n };
  const isReady = typed > 0n && (draft.kind === "market" || limit !== null);
  let swept = none;
  if (isReady && draft.kind !== "stop" && !(draft.kind === "limit" && draft.postOnly)) {
    swept = sweep(levels, draft.inQuote ? { cost: typed } : { amount: typed }, limit, isBuy);
  }
  if (draft.kind === "limit" && draft.timeInForce === "FOK" && swept.amount < typed) {
    swept = none;
  }
  const amount = draft.inQuote ? roundDown(swept.amount, instrument.lot) : typed;
  const resting = draft.kind !== "market" && draft.timeInForce === "GTC" ? amount - swept.amount : 0n;
  const notional = limit === null ? swept.cost : multiply(amount, limit);
  const rate = resting > 0n && fees.maker > fees.taker ? fees.maker : fees.taker;
  const received = isBuy ? amount : notional;
  const fee = multiply(received, rate);
  const pays = isBuy ? notional : amount;
  const available = isBuy ? free?.quote : free?.base;
  const cost = swept.cost + multiply(amount - swept.amount, limit ?? 0n);
  const price = amount > 0n && isReady ? divide(cost, amount) : (draft.price ?? 0n);
  return {
    amount,
    filled: swept.amount,
    average: divide(swept.cost, swept.amount),
    worst: swept.worst,
    resting,
    fee,
    receives: received - fee,
    pays,
    triggerError: triggerError(draft, context),
    activationError: activationError(draft, context),
    profitError: profitError(draft, context),
    priceError: tickError(draft.price, instrument),
    amountError: typed > 0n ? amountError(draft, instrument, notional) : null,
    displayQtyError: displayQtyError(draft, instrument),
    insufficientBalance: available !== undefined && (isBuy && draft.inQuote ? typed : pays) > available,
    exits:
      draft.bracket &&
      (instrument.isContract
        ? estimateFuturesBracket(draft, limit === null ? divide(swept.cost, swept.amount) : price, context)
        : estimateBracket(draft.bracket, { amount: received - fee, cost, price }, context)),
    warning: isReady && draft.kind !== "stop" ? priceWarning(draft, context, swept, typed) : null,
  };
}

/** The worst price at which the order may trade; null if there is no limit. */
function worstAllowedPrice(
  { kind, side, price, trigger, trail, activation }: OrderDraft,
  last: Decimal,
): Decimal | null {
  const [trailFactor, slippageFactor] =
    side === "BUY" ? [ONE + (trail ?? 0n), ONE + STOP_SLIPPAGE] : [ONE - (trail ?? 0n), ONE - STOP_SLIPPAGE];
  const from = trigger ?? (trail === null ? null : multiply(activation ?? last, trailFactor));
  if (kind === "stop" && from !== null && price === null) {
    return multiply(from, slippageFactor);
  }
  return kind === "market" ? null : price;
}

function priceWarning(
  draft: OrderDraft,
  { bids, asks }: MarketContext,
  swept: { amount: Decimal; cost: Decimal },
  typed: Decimal,
): Estimate["warning"] {
  const mid = midPrice(bids, asks);
  if (mid === null) {
    return null;
  }
  const isBuy = draft.side === "BUY";
  const price = draft.kind === "limit" ? draft.price : divide(swept.cost, swept.amount);
  const worse = price === null || price === 0n ? 0n : isBuy ? price - mid : mid - price;
  const deviation = divide(worse, mid);
  const percent = `${(deviation * 100n * 100n) / ONE / 100n}.${String(((deviation * 100n * 100n) / ONE) % 100n).padStart(2, "0")}`;
  const exposedAmount = draft.kind === "limit" && !draft.inQuote ? typed : swept.amount;
  const loss = multiply(worse, exposedAmount);
  if (draft.kind === "market" && (draft.inQuote ? swept.cost + mid / 1000n < typed : swept.amount < typed)) {
    return { textKey: "warnLiquidity", loss, percent };
  }
  const threshold = draft.kind === "limit" ? LIMIT_WARNING : MARKET_WARNING;
  return deviation >= threshold && !(draft.kind === "limit" && draft.postOnly)
    ? { textKey: "warnPrice", loss, percent }
    : null;
}

/** The price near which a limit or stop order should trade; 0 if the draft does not tell yet. */
export function expectedPrice(
  { side, price, trigger, trail, activation }: OrderDraft,
  last: Decimal,
): Decimal {
  return (
    price ??
    trigger ??
    (trail === null ? 0n : multiply(activation ?? last, side === "BUY" ? ONE + trail : ONE - trail))
  );
}

/** The order's value in the quote asset, before fees. */
export function orderTotal(draft: OrderDraft, { asks, bids, last }: MarketContext): Decimal {
  const amount = draft.amount ?? 0n;
  if (draft.kind !== "market") {
    return multiply(amount, expectedPrice(draft, last));
  }
  const isBuy = draft.side === "BUY";
  return draft.inQuote ? amount : sweep(isBuy ? asks : bids, { amount }, null, isBuy).cost;
}

/** The largest order amount whose value does not exceed `total`. */
export function amountForTotal(total: Decimal, draft: OrderDraft, context: MarketContext): Decimal {
  const { asks, bids, last, instrument } = context;
  const isBuy = draft.side === "BUY";
  const amount =
    draft.kind === "market"
      ? sweep(isBuy ? asks : bids, { cost: total }, null, isBuy).amount
      : divide(total, expectedPrice(draft, last));
  return roundDown(amount, instrument.lot);
}

/** The order amount that uses `percent` of the available balance. */
export function amountForPercent(percent: bigint, draft: OrderDraft, context: MarketContext): Decimal {
  const { free, instrument, asks, last } = context;
  if (!free) {
    return 0n;
  }
  if (draft.side === "SELL") {
    return roundDown((free.base * percent) / 100n, instrument.lot);
  }
  const budget = (free.quote * percent) / 100n;
  if (draft.inQuote) {
    return roundDown(budget, instrument.tick);
  }
  const limit = worstAllowedPrice(draft, last);
  if (limit) {
    return roundDown(divide(budget, limit), instrument.lot);
  }
  // The market may move before the order arrives.
  const safeBudget = min(budget, free.quote - free.quote / 500n);
  return roundDown(sweep(asks, { cost: safeBudget }, null, true).amount, instrument.lot);
}
