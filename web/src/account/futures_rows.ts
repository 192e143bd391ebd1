// The page's futures positions, orders, trades and income, converted from the exchange's responses.
import { type Decimal, parse } from "../common/decimal.ts";
import type { Position, Tier } from "./margin.ts";
import type { Side } from "./order.ts";

export type Row = Record<string, string | number | boolean>;

/** The price that a conditional order watches: the last price or the mark price. */
export type WorkingType = "CONTRACT_PRICE" | "MARK_PRICE";

export interface PositionRisk extends Position {
  symbol: string;
  /** BOTH; in hedge mode LONG or SHORT. */
  side: string;
  mark: Decimal;
  unrealisedPnl: Decimal;
  liquidation: Decimal;
  initial: Decimal;
  maintenance: Decimal;
  /** From 0 to 4. Auto-deleveraging takes the highest rank first. */
  adlRank: number;
}

export interface FuturesOrder {
  symbol: string;
  /** The request parameter that identifies the order. */
  id: { orderId: number } | { algoId: number };
  clientId: string;
  side: Side;
  positionSide: string;
  /** The spot name of the type, or TRAILING_STOP_MARKET. */
  type: string;
  price: Decimal;
  /** The trigger price, or a trailing stop's activation price; 0 if there is none. */
  trigger: Decimal;
  workingType: WorkingType;
  /** A trailing stop's distance in percent; otherwise 0. */
  callbackRate: Decimal;
  /** 0 if the order closes the whole position. */
  amount: Decimal;
  filled: Decimal;
  averagePrice: Decimal;
  isReducing: boolean;
  endsWithPosition: boolean;
  status: string;
  time: number;
}

/** The futures type of each conditional spot order type. */
export const ALGO_TYPES: Record<string, string> = {
  STOP_LOSS: "STOP_MARKET",
  STOP_LOSS_LIMIT: "STOP",
  TAKE_PROFIT: "TAKE_PROFIT_MARKET",
  TAKE_PROFIT_LIMIT: "TAKE_PROFIT",
};

export const toDecimal = (text: Row[string] | undefined): Decimal => parse(String(text ?? "0"));
/** The instrument name of a contract's API symbol. */
export const contractName = (symbol: string): string => `${symbol}.P`;
export const closingSide = ({ amount }: Position): Side => (amount > 0n ? "SELL" : "BUY");
export const orderKey = ({ symbol, id }: FuturesOrder): string => `${symbol} ${JSON.stringify(id)}`;
/** A flipped position gets another key. */
export const positionKey = (position: PositionRisk): string =>
  `${position.symbol} ${position.side} ${closingSide(position)}`;

export function toPosition(row: Row): PositionRisk {
  return {
    symbol: String(row.symbol),
    side: String(row.positionSide),
    amount: toDecimal(row.positionAmt),
    entryPrice: toDecimal(row.entryPrice),
    margin: row.marginType === "isolated" ? toDecimal(row.isolatedWallet) : null,
    leverage: BigInt(row.leverage ?? 1),
    mark: toDecimal(row.markPrice),
    unrealisedPnl: toDecimal(row.unRealizedProfit),
    liquidation: toDecimal(row.liquidationPrice),
    initial: toDecimal(row.positionInitialMargin),
    maintenance: toDecimal(row.maintMargin),
    adlRank: Number(row.adl ?? 0),
  };
}

export function toOrder(row: Row): FuturesOrder {
  const spotType = Object.keys(ALGO_TYPES).find((name) => ALGO_TYPES[name] === row.orderType);
  return {
    symbol: String(row.symbol),
    id: row.algoId ? { algoId: Number(row.algoId) } : { orderId: Number(row.orderId) },
    clientId: String(row.clientAlgoId ?? row.clientOrderId),
    side: row.side as Side,
    positionSide: String(row.positionSide),
    type: spotType ?? String(row.orderType ?? (row.timeInForce === "GTX" ? "LIMIT_MAKER" : row.type)),
    price: row.type === "MARKET" ? 0n : toDecimal(row.price),
    trigger: toDecimal(row.triggerPrice),
    workingType: row.workingType as WorkingType,
    callbackRate: toDecimal(row.callbackRate),
    amount: toDecimal(row.origQty ?? row.quantity),
    filled: toDecimal(row.executedQty),
    averagePrice: toDecimal(row.avgPrice ?? row.actualPrice),
    isReducing: row.reduceOnly === true || row.positionSide === (row.side === "BUY" ? "SHORT" : "LONG"),
    endsWithPosition: row.timeInForce === "GTE_GTC",
    status: String(row.status ?? row.algoStatus),
    time: Number(row.time ?? row.createTime ?? row.updateTime),
  };
}

export function toTier(row: Row): Tier {
  // The Binance API sends these values as JSON numbers, not strings.
  const exact = (value: Row[string] = 0) => parse(Number(value).toFixed(8));
  return {
    floor: exact(row.notionalFloor),
    rate: exact(row.maintMarginRatio),
    deduction: exact(row.cum),
    leverage: Number(row.initialLeverage ?? 1),
  };
}

export const toTrade = (row: Row) => ({
  key: `${row.id} ${row.orderId}`,
  side: row.side as Side,
  price: toDecimal(row.price),
  amount: toDecimal(row.qty),
  fee: toDecimal(row.commission),
  realisedPnl: toDecimal(row.realizedPnl),
  isMaker: row.maker === true,
  time: Number(row.time),
});

export const toIncome = (row: Row) => ({
  key: String(row.tranId),
  amount: toDecimal(row.income),
  time: Number(row.time),
});
