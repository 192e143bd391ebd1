// Client-side checks that catch orders the exchange would reject, before they are sent.
import { tTrade } from "../account/trade_texts.ts";
import { type Decimal, formatExact, ONE } from "../common/decimal.ts";
import { type TextKey, t } from "../common/i18n.ts";
import type { Instrument } from "../market/instrument.ts";
import type { MarketContext, OrderDraft } from "./draft.ts";

export interface ValidationError {
  textKey: TextKey | (typeof TRADE_ERRORS)[number];
  value?: Decimal;
}

const TRADE_ERRORS = ["trailRange", "mustBeAbove", "mustBeBelow", "maxIs"] as const;

/** The error's text without its value. */
export function errorLabel({ textKey }: ValidationError): string {
  const tradeKey = TRADE_ERRORS.find((key) => key === textKey);
  return tradeKey ? tTrade(tradeKey) : t(textKey as TextKey);
}

export const errorText = (error: ValidationError): string =>
  error.value === undefined ? errorLabel(error) : `${errorLabel(error)} ${formatExact(error.value)}`;

/** How far past its trigger a stop order without a limit price may fill. */
export const STOP_SLIPPAGE = ONE / 20n; // 5 %
export const TRAIL_UNIT = ONE / 10_000n;
const [MIN_TRAIL, MAX_TRAIL, MAX_CONTRACT_TRAIL] = [10n, 2_000n, 1_000n]; // in units of TRAIL_UNIT

export function tickError(price: Decimal | null, { tick }: Instrument): ValidationError | null {
  return price !== null && price % tick !== 0n ? { textKey: "tickError", value: tick } : null;
}

export function trailError(
  trail: Decimal,
  { allowsTrailingStop, isContract }: Instrument,
): ValidationError | null {
  const units = trail / TRAIL_UNIT;
  const max = isContract ? MAX_CONTRACT_TRAIL : MAX_TRAIL;
  const isValid =
    (allowsTrailingStop || isContract) && trail % TRAIL_UNIT === 0n && units >= MIN_TRAIL && units <= max;
  return isValid ? null : { textKey: isContract ? "trailRange" : "trailError" };
}

/** Checks that a trigger lies strictly above or below the price that it watches. */
export function directionError(price: Decimal, isAbove: boolean, watched: Decimal): ValidationError | null {
  const isValid = isAbove ? price > watched : price < watched;
  return isValid ? null : { textKey: isAbove ? "mustBeAbove" : "mustBeBelow", value: watched };
}

export function activationError(
  { activation, side }: OrderDraft,
  { instrument, last }: MarketContext,
): ValidationError | null {
  return activation === null
    ? null
    : (tickError(activation, instrument) ?? directionError(activation, side === "SELL", last));
}

export function triggerError(
  { trigger, trail }: OrderDraft,
  { instrument, last }: MarketContext,
): ValidationError | null {
  if (trail !== null) {
    return trailError(trail, instrument);
  }
  return trigger === last ? { textKey: "triggerError" } : tickError(trigger, instrument);
}

/** The take-profit price must be on the profitable side of the last price, and the trigger on the other side. */
export function profitError(draft: OrderDraft, { instrument, last }: MarketContext): ValidationError | null {
  const { profit, trigger } = draft;
  if (profit === null) {
    return null;
  }
  const gains = (price: Decimal) => (draft.side === "SELL" ? price > last : price < last);
  return !gains(profit) || (trigger !== null && gains(trigger))
    ? { textKey: "profitError" }
    : tickError(profit, instrument);
}

/** `value`: the order's notional. */
export function amountError(draft: OrderDraft, rules: Instrument, value: Decimal): ValidationError | null {
  const amount = draft.amount ?? 0n;
  const error = amount > 0n && !draft.inQuote ? lotError(amount, rules) : null;
  return (
    error ??
    (value > 0n && value < rules.minNotional ? { textKey: "lowValue", value: rules.minNotional } : null)
  );
}

export function lotError(amount: Decimal, { lot, minAmount }: Instrument): ValidationError | null {
  if (amount % lot !== 0n) {
    return { textKey: "lotError", value: lot };
  }
  return amount < minAmount ? { textKey: "lowAmount", value: minAmount } : null;
}

/** Checks the visible amount of an iceberg order. */
export function displayQtyError(
  { displayQty, amount }: OrderDraft,
  rules: Instrument,
): ValidationError | null {
  if (displayQty === null || amount === null) {
    return null;
  }
  if (displayQty > amount) {
    return { textKey: "displayQtyHigh", value: amount };
  }
  const minQty = amount / rules.maxIcebergParts;
  return displayQty === 0n || displayQty * rules.maxIcebergParts < amount
    ? { textKey: "displayQtyLow", value: minQty + ((rules.lot - (minQty % rules.lot)) % rules.lot) }
    : lotError(displayQty, rules);
}
