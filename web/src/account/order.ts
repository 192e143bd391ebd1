// The page's orders and fills, converted from the exchange's responses and events.
import { type Decimal, parse } from "../common/decimal.ts";
import type { Parameters } from "../common/sign.ts";

export type Side = "BUY" | "SELL";

export interface Order {
  symbol: string;
  id: number;
  side: Side;
  type: string;
  price: Decimal;
  timeInForce: string;
  /** The trigger price; 0 if the order has none. */
  trigger: Decimal;
  /** The trailing delta in basis points; 0 if the trigger does not trail. */
  trail: number;
  /** The order has not triggered yet, or the previous order in its list has not filled. */
  isWaiting: boolean;
  /** The order list ID. Filling or cancelling this order may end the others in the list. */
  list: number | null;
  amount: Decimal;
  /** The visible amount of an iceberg order; 0 if the whole order is visible. */
  displayQty: Decimal;
  filled: Decimal;
  value: Decimal; // the filled notional
  status: string;
  time: number;
  updated: number;
}

/** The fields of an open order that the user can amend. */
export type Amendment = Pick<Order, "price" | "trigger" | "amount">;

export interface Fill {
  symbol: string;
  id: number;
  order: number;
  side: Side;
  price: Decimal;
  amount: Decimal;
  fee: Decimal;
  feeAsset: string;
  time: number;
}

const ZERO = "0.00000000";
const OPEN = ["NEW", "PARTIALLY_FILLED", "PENDING_NEW"];

export const isOpen = (order: Order): boolean => OPEN.includes(order.status);
/** A pending order becomes active when the previous order in its list is filled. */
export const isPending = (order: Order): boolean => order.status === "PENDING_NEW";
export const rowKey = (row: { symbol: string; id: number }): string => `${row.symbol} ${row.id}`;

/** Newest first; the orders of a list stay together, in their own order. */
export const byTime = (a: Order, b: Order): number =>
  b.time - a.time || (b.list ?? 0) - (a.list ?? 0) || (a.list === null ? b.id - a.id : a.id - b.id);

export interface OrderRow {
  symbol: string;
  orderId: number;
  orderListId: number;
  side: Side;
  type: string;
  price: string;
  timeInForce: string;
  stopPrice?: string;
  trailingDelta?: number;
  icebergQty?: string;
  workingTime?: number;
  origQty: string;
  executedQty: string;
  cummulativeQuoteQty: string;
  status: string;
  time?: number;
  updateTime?: number;
  transactTime?: number;
}

export function orderFromRow(row: OrderRow): Order {
  const updated = row.updateTime ?? row.transactTime ?? 0;
  return {
    symbol: row.symbol,
    id: row.orderId,
    side: row.side,
    type: row.type,
    price: parse(row.price),
    timeInForce: row.timeInForce,
    trigger: parse(row.stopPrice ?? ZERO),
    trail: row.trailingDelta ?? 0,
    isWaiting: row.workingTime === -1,
    list: row.orderListId === -1 ? null : row.orderListId,
    amount: parse(row.origQty),
    displayQty: parse(row.icebergQty ?? ZERO),
    filled: parse(row.executedQty),
    value: parse(row.cummulativeQuoteQty),
    status: row.status,
    time: row.time ?? updated,
    updated,
  };
}

export interface TradeRow {
  id: number;
  orderId: number;
  price: string;
  qty: string;
  commission: string;
  commissionAsset: string;
  time: number;
  isBuyer: boolean;
}

export const fillFromRow = (symbol: string, row: TradeRow): Fill => ({
  symbol,
  id: row.id,
  order: row.orderId,
  side: row.isBuyer ? "BUY" : "SELL",
  price: parse(row.price),
  amount: parse(row.qty),
  fee: parse(row.commission),
  feeAsset: row.commissionAsset,
  time: row.time,
});

export interface Report {
  e: "executionReport";
  s: string;
  S: Side;
  o: string;
  q: string;
  p: string;
  P: string;
  F: string;
  d?: number;
  f: string;
  w: boolean;
  x: string;
  X: string;
  i: number;
  g: number;
  l: string;
  z: string;
  L: string;
  n: string;
  N: string | null;
  T: number;
  t: number;
  m: boolean;
  O: number;
  Z: string;
}

const hasTrigger = (report: Report) => report.P !== ZERO || report.d !== undefined;

export const orderFromReport = (report: Report): Order => ({
  symbol: report.s,
  id: report.i,
  side: report.S,
  type: report.o,
  price: parse(report.p),
  timeInForce: report.f,
  trigger: parse(report.P),
  trail: report.d ?? 0,
  isWaiting: report.X === "PENDING_NEW" || (hasTrigger(report) && !report.w),
  list: report.g === -1 ? null : report.g,
  amount: parse(report.q),
  displayQty: parse(report.F),
  filled: parse(report.z),
  value: parse(report.Z),
  status: report.X,
  time: report.O,
  updated: report.T,
});

/** Returns null if the report is not a trade. */
export const fillFromReport = (report: Report): Fill | null =>
  report.x !== "TRADE"
    ? null
    : {
        symbol: report.s,
        id: report.t,
        order: report.i,
        side: report.S,
        price: parse(report.L),
        amount: parse(report.l),
        fee: parse(report.n),
        feeAsset: report.N ?? "",
        time: report.T,
      };

/** Whether the fill came after placement: as a maker, on a trigger, or after the previous order in the list filled. */
export const isDeferredFill = (report: Report): boolean =>
  report.m || hasTrigger(report) || report.o === "LIMIT_MAKER";

/** Returns the WebSocket API method that places an order or order list with these parameters. */
export function placeMethod(parameters: Parameters): string {
  const lists = { pendingAboveType: "opoco", pendingType: "opo", aboveType: "oco" };
  const list = Object.entries(lists).find(([name]) => name in parameters)?.[1];
  return list ? `orderList.place.${list}` : "order.place";
}
