// Builds the request that places the draft order.

import { ALGO_TYPES, type WorkingType } from "../account/futures_rows.ts";
import type { Side } from "../account/order.ts";
import { type Decimal, formatExact } from "../common/decimal.ts";
import type { Parameters } from "../common/sign.ts";
import type { Bracket, MarketContext, OrderDraft } from "./draft.ts";
import { TRAIL_UNIT } from "./validation.ts";

/** Returns the parameters of a single order or an order list. */
export function buildRequest(
  draft: OrderDraft,
  { instrument, last }: Pick<MarketContext, "instrument" | "last">,
): Parameters {
  const symbol = instrument.name;
  const amount = formatExact(draft.amount ?? 0n);
  const common = { symbol, side: draft.side };
  if (draft.kind === "market") {
    return { ...common, type: "MARKET", [draft.inQuote ? "quoteOrderQty" : "quantity"]: amount };
  }
  if (draft.kind === "stop") {
    const { trail, activation } = draft;
    const trigger = draft.trigger ?? 0n;
    const isStopLoss = trail !== null ? activation === null : trigger > last === (draft.side === "BUY");
    const type = isStopLoss ? "STOP_LOSS" : "TAKE_PROFIT";
    const from =
      trail === null
        ? { stopPrice: formatExact(trigger) }
        : {
            trailingDelta: toTrailingDelta(trail),
            ...(activation !== null && { stopPrice: formatExact(activation) }),
          };
    const stop =
      draft.price === null
        ? { ...from, type }
        : { ...from, type: `${type}_LIMIT`, price: formatExact(draft.price), timeInForce: "GTC" };
    return draft.profit === null
      ? { ...common, quantity: amount, ...stop }
      : {
          ...common,
          quantity: amount,
          ...ocoLegs(draft.side, stop, { type: "LIMIT_MAKER", price: formatExact(draft.profit) }),
        };
  }
  const price = formatExact(draft.price ?? 0n);
  const isIceberg = draft.displayQty !== null && draft.displayQty < (draft.amount ?? 0n);
  const limit = {
    quantity: amount,
    price,
    ...(draft.postOnly ? { type: "LIMIT_MAKER" } : { type: "LIMIT", timeInForce: draft.timeInForce }),
    ...(isIceberg ? { icebergQty: formatExact(draft.displayQty ?? 0n) } : {}),
  };
  return draft.bracket === null
    ? { ...common, ...limit }
    : {
        symbol,
        ...withPrefix("working", { side: "BUY", ...limit }),
        pendingSide: "SELL",
        ...bracketLegs(draft.bracket),
      };
}

interface FuturesOptions {
  reduceOnly: boolean;
  /** BOTH; in hedge mode LONG or SHORT, which together with the side implies `reduceOnly`. */
  positionSide: string;
  workingType: WorkingType;
}

/** Returns the parameters of a futures order, without its bracket. A reduce-only stop ends with its position. */
export function buildFuturesRequest(
  draft: OrderDraft,
  context: Pick<MarketContext, "instrument" | "last">,
  { reduceOnly, positionSide, workingType }: FuturesOptions,
): Parameters {
  const { stopPrice, trailingDelta: _, ...spot } = buildRequest({ ...draft, bracket: null }, context);
  const order = {
    ...spot,
    symbol: context.instrument.symbol,
    ...(positionSide === "BOTH" ? { reduceOnly } : { positionSide }),
  };
  if (draft.kind !== "stop") {
    return draft.postOnly ? { ...order, type: "LIMIT", timeInForce: "GTX" } : order;
  }
  const trigger =
    draft.trail === null
      ? { type: String(ALGO_TYPES[String(spot.type)]), triggerPrice: String(stopPrice) }
      : {
          type: "TRAILING_STOP_MARKET",
          callbackRate: formatExact(draft.trail * 100n),
          ...(stopPrice !== undefined && { activatePrice: stopPrice }),
        };
  return {
    ...order,
    ...trigger,
    algoType: "CONDITIONAL",
    workingType,
    timeInForce: reduceOnly ? "GTE_GTC" : "GTC",
  };
}

/** The exits of a bracket: one pending order, or an OCO of two. */
function bracketLegs({ profit, stop, trail }: Bracket): Parameters {
  const above = profit === null ? null : { type: "LIMIT_MAKER", price: formatExact(profit) };
  const below =
    stop === null && trail === null
      ? null
      : {
          type: "STOP_LOSS",
          ...(trail === null
            ? { stopPrice: formatExact(stop ?? 0n) }
            : { trailingDelta: toTrailingDelta(trail) }),
        };
  return above && below
    ? { ...withPrefix("pendingAbove", above), ...withPrefix("pendingBelow", below) }
    : withPrefix("pending", above ?? below ?? {});
}

/** A buy has its stop above the market and its take profit below; a sell is the other way round. */
function ocoLegs(side: Side, stop: Parameters, profit: Parameters): Parameters {
  const [above, below] = side === "BUY" ? [stop, profit] : [profit, stop];
  return { ...withPrefix("above", above), ...withPrefix("below", below) };
}

/** Prefixes the parameters of one leg of an order list: "stopPrice" becomes "aboveStopPrice". */
function withPrefix(prefix: string, order: Parameters): Parameters {
  return Object.fromEntries(
    Object.entries(order).map(([name, value]) => [
      `${prefix}${name[0]?.toUpperCase()}${name.slice(1)}`,
      value,
    ]),
  );
}

const toTrailingDelta = (trail: Decimal): string => String(trail / TRAIL_UNIT);
