// The request that places what the user has written.

import type { Side } from "../account/order.ts";
import { type Decimal, write } from "../common/decimal.ts";
import type { Parameters } from "../common/sign.ts";
import type { Protection, Surroundings, Wish } from "./draft.ts";
import { TRAIL_UNIT } from "./validation.ts";

/** The parameters of one order, or of a list of orders. */
export function requestOf(
  wish: Wish,
  { instrument, last }: Pick<Surroundings, "instrument" | "last">,
): Parameters {
  const symbol = instrument.name;
  const amount = write(wish.amount ?? 0n);
  const common = { symbol, side: wish.side };
  if (wish.kind === "market") {
    return { ...common, type: "MARKET", [wish.inQuote ? "quoteOrderQty" : "quantity"]: amount };
  }
  if (wish.kind === "stop") {
    const { trail } = wish;
    const trigger = wish.trigger ?? 0n;
    const isLoss = trail !== null || trigger > last === (wish.side === "BUY");
    const type = isLoss ? "STOP_LOSS" : "TAKE_PROFIT";
    const from = trail === null ? { stopPrice: write(trigger) } : { trailingDelta: unitsOf(trail) };
    const stop =
      wish.price === null
        ? { ...from, type }
        : { ...from, type: `${type}_LIMIT`, price: write(wish.price), timeInForce: "GTC" };
    return wish.profit === null
      ? { ...common, quantity: amount, ...stop }
      : {
          ...common,
          quantity: amount,
          ...pairOf(wish.side, stop, { type: "LIMIT_MAKER", price: write(wish.profit) }),
        };
  }
  const price = write(wish.price ?? 0n);
  const isIceberg = wish.shown !== null && wish.shown < (wish.amount ?? 0n);
  const limit = {
    quantity: amount,
    price,
    ...(wish.postOnly ? { type: "LIMIT_MAKER" } : { type: "LIMIT", timeInForce: wish.timeInForce }),
    ...(isIceberg ? { icebergQty: write(wish.shown ?? 0n) } : {}),
  };
  return wish.protection === null
    ? { ...common, ...limit }
    : {
        symbol,
        ...named("working", { side: "BUY", ...limit }),
        pendingSide: "SELL",
        ...saleOf(wish.protection),
      };
}

/** What was bought is sold by one order, or by the first of two that trades. */
function saleOf({ profit, stop, trail }: Protection): Parameters {
  const above = profit === null ? null : { type: "LIMIT_MAKER", price: write(profit) };
  const below =
    stop === null && trail === null
      ? null
      : {
          type: "STOP_LOSS",
          ...(trail === null ? { stopPrice: write(stop ?? 0n) } : { trailingDelta: unitsOf(trail) }),
        };
  return above && below
    ? { ...named("pendingAbove", above), ...named("pendingBelow", below) }
    : named("pending", above ?? below ?? {});
}

/** A purchase limits its loss above the market and gains below it, a sale the other way round. */
function pairOf(side: Side, stop: Parameters, profit: Parameters): Parameters {
  const [above, below] = side === "BUY" ? [stop, profit] : [profit, stop];
  return { ...named("above", above), ...named("below", below) };
}

/** The parameters of one order in a list: "stopPrice" of the upper one is "aboveStopPrice". */
function named(place: string, order: Parameters): Parameters {
  return Object.fromEntries(
    Object.entries(order).map(([name, value]) => [
      `${place}${name[0]?.toUpperCase()}${name.slice(1)}`,
      value,
    ]),
  );
}

const unitsOf = (trail: Decimal): string => String(trail / TRAIL_UNIT);
