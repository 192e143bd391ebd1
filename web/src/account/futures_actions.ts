// The requests that change a futures account. Each carries a nonce and runs exactly once, however often it is resent.
import { type Decimal, formatExact } from "../common/decimal.ts";
import { type Parameters, randomId } from "../common/sign.ts";
import type { Instrument } from "../market/instrument.ts";
import { account, type Receipt } from "./account.ts";
import { futures } from "./futures.ts";
import {
  closingSide,
  contractName,
  type FuturesOrder,
  type PositionRisk,
  type Row,
  toOrder,
} from "./futures_rows.ts";
import { abs } from "./margin.ts";
import type { Rejection } from "./session.ts";

export const OUTCOME_UNKNOWN = -1007;
/** Rate limits and a late timestamp. On a resent request, they do not tell whether the first attempt ran. */
const INCONCLUSIVE_CODES = [-1003, -1015, -1021];

export type Result = { row: Row; rejection?: undefined } | { rejection: Rejection };

type ReceiptFields = Pick<Receipt, "kind" | "side" | "amount" | "price">;

/** Sends a request, then reads the account again. A rejection always gets a receipt. */
async function send(
  symbol: string,
  method: string,
  path: string,
  parameters: Parameters,
  toReceipt?: (row: Row) => ReceiptFields,
): Promise<Result> {
  const { user } = account;
  const startedAt = performance.now();
  const request = { nonce: randomId(), ...parameters };
  let attempts = 0;
  const { result, error } = await account.withRetry(async () => {
    attempts++;
    return account.user === user ? account.call(method, path, request) : { id: null };
  });
  const unknown = { code: OUTCOME_UNKNOWN, text: "The outcome is unknown." };
  if (account.user !== user) {
    return { rejection: unknown };
  }
  const common = { symbol: contractName(symbol), time: Date.now(), ms: performance.now() - startedAt };
  let outcome: Result = { row: result as Row };
  if (error) {
    const isUnknown = attempts > 1 && INCONCLUSIVE_CODES.includes(error.code);
    const reason = isUnknown ? unknown : { code: error.code, text: error.msg };
    const side = parameters.side === "SELL" ? "SELL" : "BUY";
    account.addReceipt({ ...common, side, kind: "rejected", amount: 0n, price: 0n, reason });
    outcome = { rejection: reason };
  } else if (toReceipt) {
    account.addReceipt({ ...common, ...toReceipt(result as Row) });
  }
  await futures.refresh(symbol);
  return account.user === user ? outcome : { rejection: unknown };
}

function placedReceipt(row: Row): ReceiptFields {
  const { side, filled, averagePrice, status, amount, price, trigger } = toOrder(row);
  return filled > 0n
    ? { side, kind: "filled", amount: filled, price: averagePrice }
    : { side, kind: status === "EXPIRED" ? "cancelled" : "placed", amount, price: trigger || price };
}

/** Places a regular order, or a conditional one if the parameters have an `algoType`. */
export function placeOrder(
  order: Parameters,
  ids = { order: randomId(), nonce: randomId() },
): Promise<Result> {
  const [path, idName] = order.algoType ? ["algoOrder", "clientAlgoId"] : ["order", "newClientOrderId"];
  const parameters = { ...order, [idName]: ids.order, nonce: ids.nonce };
  return send(String(order.symbol), "POST", `/fapi/v1/${path}`, parameters, placedReceipt);
}

/** Reduces a position by `amount`, at the market if `price` is null. */
export function closePosition(
  position: PositionRisk,
  amount: Decimal,
  price: Decimal | null,
): Promise<Result> {
  return placeOrder({
    symbol: position.symbol,
    side: closingSide(position),
    quantity: formatExact(amount),
    ...(price === null
      ? { type: "MARKET" }
      : { type: "LIMIT", timeInForce: "GTC", price: formatExact(price) }),
    ...(position.side === "BOTH" ? { reduceOnly: true } : { positionSide: position.side }),
  });
}

export function cancelOrder({
  symbol,
  id,
  side,
  amount,
  filled,
  price,
  trigger,
}: FuturesOrder): Promise<Result> {
  return send(
    symbol,
    "DELETE",
    `/fapi/v1/${"algoId" in id ? "algoOrder" : "order"}`,
    { symbol, ...id },
    () => ({
      kind: "cancelled",
      side,
      amount: amount - filled,
      price: trigger || price,
    }),
  );
}

export const setLeverage = ({ symbol }: Instrument, leverage: string): Promise<Result> =>
  send(symbol, "POST", "/fapi/v1/leverage", { symbol, leverage });

export const setMarginType = ({ symbol }: Instrument, marginType: string): Promise<Result> =>
  send(symbol, "POST", "/fapi/v1/marginType", { symbol, marginType });

const amountAndDirection = (amount: Decimal) => ({
  amount: formatExact(abs(amount)),
  type: amount > 0n ? 1 : 2,
});

/** Adds margin to an isolated position. A negative amount removes margin. */
export const adjustMargin = ({ symbol, side }: PositionRisk, amount: Decimal): Promise<Result> =>
  send(symbol, "POST", "/fapi/v1/positionMargin", {
    symbol,
    positionSide: side,
    ...amountAndDirection(amount),
  });

/** Transfers from the spot balance to the futures wallet. A negative amount transfers back. */
export const transferToFutures = ({ symbol, quote }: Instrument, amount: Decimal): Promise<Result> =>
  send(symbol, "POST", "/sapi/v1/futures/transfer", { asset: quote, ...amountAndDirection(amount) });
