// A position's take profit and stop loss. Both close the whole position at the market, whatever its size is by then.
// The engine cancels them when the position closes or flips, so they need no open page.
import { type Decimal, formatExact } from "../common/decimal.ts";
import { entryIdOf } from "./attached_exits.ts";
import { futures } from "./futures.ts";
import { cancelOrder, placeOrder } from "./futures_actions.ts";
import {
  ALGO_TYPES,
  closingSide,
  type FuturesOrder,
  type PositionRisk,
  type WorkingType,
} from "./futures_rows.ts";
import type { Rejection } from "./session.ts";

export type ExitKind = "takeProfit" | "stopLoss";

const TYPES = { takeProfit: "TAKE_PROFIT", stopLoss: "STOP_LOSS" };
const NO_LONGER_OPEN = -2011;

/** The conditional orders that reduce this position, newest first. */
export function reducingStops(position: PositionRisk): FuturesOrder[] {
  return futures.orders.filter(
    (order) =>
      "algoId" in order.id &&
      order.isReducing &&
      order.symbol === position.symbol &&
      order.positionSide === position.side &&
      order.side === closingSide(position),
  );
}

/** An attached exit closes only what its entry has filled, which may be nothing, and no response gives that amount. */
const closesAll = (order: FuturesOrder): boolean => order.amount === 0n && !entryIdOf(order);

/** Normally at most one order. An interrupted replacement, or another client, can leave more. */
export const findExits = (position: PositionRisk, kind: ExitKind): FuturesOrder[] =>
  reducingStops(position).filter((order) => order.type === TYPES[kind] && closesAll(order));

/**
 * Sets an exit, or removes it if `trigger` is null. The old order is cancelled only after the exchange has accepted
 * the new one, so no failure leaves the position unprotected. If both trigger, the first one ends the second.
 */
export async function setExit(
  position: PositionRisk,
  kind: ExitKind,
  trigger: Decimal | null,
  workingType: WorkingType,
): Promise<Rejection | undefined> {
  const old = findExits(position, kind);
  const kept = old.find(
    (order) => order.trigger === trigger && order.workingType === workingType && order.endsWithPosition,
  );
  if (trigger !== null && !kept) {
    const { rejection } = await placeOrder({
      symbol: position.symbol,
      side: closingSide(position),
      positionSide: position.side,
      algoType: "CONDITIONAL",
      type: String(ALGO_TYPES[TYPES[kind]]),
      triggerPrice: formatExact(trigger),
      workingType,
      closePosition: true,
      timeInForce: "GTE_GTC",
    });
    if (rejection) {
      return rejection;
    }
  }
  for (const order of old.filter((item) => item !== kept)) {
    const { rejection } = await cancelOrder(order);
    if (rejection && rejection.code !== NO_LONGER_OPEN) {
      return rejection;
    }
  }
  return undefined;
}
