// Orders and fills, as the page keeps them, from the rows and events of the exchange.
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
  /** At this price it begins to trade; 0: it has none. */
  trigger: Decimal;
  /** The trigger follows the price at this distance, in hundredths of a percent; 0: it does not. */
  trail: number;
  /** Its trigger, or the order before it in its list, was not reached yet. */
  waits: boolean;
  /** The list that it belongs to: what ends it may end others. */
  list: number | null;
  amount: Decimal;
  /** Of an iceberg: the most that the book shows at a time; 0: all. */
  shown: Decimal;
  filled: Decimal;
  value: Decimal; // of what was filled
  status: string;
  time: number;
  updated: number;
}

/** What can be changed of an open order. */
export type Terms = Pick<Order, "price" | "trigger" | "amount">;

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

const NONE = "0.00000000";
const OPEN = ["NEW", "PARTIALLY_FILLED", "PENDING_NEW"];

export const isOpen = (order: Order): boolean => OPEN.includes(order.status);
/** It comes in when the order before it in its list is filled. */
export const isPending = (order: Order): boolean => order.status === "PENDING_NEW";
export const keyOf = (row: { symbol: string; id: number }): string => `${row.symbol} ${row.id}`;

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

export function orderOfRow(row: OrderRow): Order {
  const updated = row.updateTime ?? row.transactTime ?? 0;
  return {
    symbol: row.symbol,
    id: row.orderId,
    side: row.side,
    type: row.type,
    price: parse(row.price),
    timeInForce: row.timeInForce,
    trigger: parse(row.stopPrice ?? NONE),
    trail: row.trailingDelta ?? 0,
    waits: row.workingTime === -1,
    list: row.orderListId === -1 ? null : row.orderListId,
    amount: parse(row.origQty),
    shown: parse(row.icebergQty ?? NONE),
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

export const fillOfRow = (symbol: string, row: TradeRow): Fill => ({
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

const hasTrigger = (report: Report) => report.P !== NONE || report.d !== undefined;

export const orderOfReport = (report: Report): Order => ({
  symbol: report.s,
  id: report.i,
  side: report.S,
  type: report.o,
  price: parse(report.p),
  timeInForce: report.f,
  trigger: parse(report.P),
  trail: report.d ?? 0,
  waits: report.X === "PENDING_NEW" || (hasTrigger(report) && !report.w),
  list: report.g === -1 ? null : report.g,
  amount: parse(report.q),
  shown: parse(report.F),
  filled: parse(report.z),
  value: parse(report.Z),
  status: report.X,
  time: report.O,
  updated: report.T,
});

/** Null: the report is not about a trade. */
export const fillOfReport = (report: Report): Fill | null =>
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

/** It traded after it was placed: as a maker, at its trigger, or when the order before it in its list was filled. */
export const isLater = (report: Report): boolean =>
  report.m || hasTrigger(report) || report.o === "LIMIT_MAKER";

/** The method that takes these parameters. */
export function methodOf(parameters: Parameters): string {
  const lists = { pendingAboveType: "opoco", pendingType: "opo", aboveType: "oco" };
  const list = Object.entries(lists).find(([name]) => name in parameters)?.[1];
  return list ? `orderList.place.${list}` : "order.place";
}
