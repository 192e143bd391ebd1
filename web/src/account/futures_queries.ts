// The signed futures queries. Each function throws if a request fails. History lists come newest first.
import type { Parameters } from "../common/sign.ts";
import { account } from "./account.ts";
import { type Row, toDecimal, toIncome, toOrder, toPosition, toTier, toTrade } from "./futures_rows.ts";

export const HISTORY_ROWS = 100;

async function get<T = Row[]>(path: string, parameters: Parameters = {}): Promise<T> {
  const { result, error } = await account.call("GET", `/fapi/${path}`, parameters);
  if (error) {
    throw new Error(error.msg);
  }
  return result as T;
}

export const readPositions = async () => (await get("v2/positionRisk")).map(toPosition);

export async function readWallet() {
  const [wallet = {}] = await get("v3/balance");
  return {
    total: toDecimal(wallet.balance),
    cross: toDecimal(wallet.crossWalletBalance),
    free: toDecimal(wallet.availableBalance),
  };
}

/** The request weight is 2 with a symbol, and 80 without. */
export async function readOpenOrders(symbol?: string) {
  const parameters = symbol ? { symbol } : {};
  const lists = await Promise.all([get("v1/openOrders", parameters), get("v1/openAlgoOrders", parameters)]);
  return lists.flat().map(toOrder);
}

/** A contract's margin tiers, and the user's fee rates in it. */
export async function readSpec(symbol: string) {
  const [[contract], fees] = await Promise.all([
    get<{ brackets: Row[] }[]>("v1/leverageBracket", { symbol }),
    get<Row>("v1/commissionRate", { symbol }),
  ]);
  return {
    tiers: (contract?.brackets ?? []).map(toTier),
    fees: { taker: toDecimal(fees.takerCommissionRate), maker: toDecimal(fees.makerCommissionRate) },
  };
}

export async function readOrderHistory(symbol: string) {
  const parameters = { symbol, limit: HISTORY_ROWS };
  const lists = await Promise.all([get("v1/allOrders", parameters), get("v1/allAlgoOrders", parameters)]);
  const orders = lists.flat().map(toOrder).reverse();
  return orders.sort((a, b) => b.time - a.time).slice(0, HISTORY_ROWS);
}

export const readTrades = async (symbol: string) =>
  (await get("v1/userTrades", { symbol, limit: HISTORY_ROWS })).map(toTrade).reverse();

export const readIncome = async (symbol: string, incomeType: string) =>
  (await get("v1/income", { symbol, incomeType, limit: HISTORY_ROWS })).map(toIncome).reverse();
