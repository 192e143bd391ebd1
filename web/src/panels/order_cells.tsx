// Cells that the tables of orders and fills have in common.

import { account } from "../account/account.ts";
import { isPending, type Order, type Side } from "../account/order.ts";
import { type Decimal, show } from "../common/decimal.ts";
import { say, type Word } from "../common/i18n.ts";
import { market } from "../market/market.ts";

/** In the decimals of the row's own market. */
export function numbers(symbol: string) {
  const of = market.instruments.find((one) => one.name === symbol);
  return {
    name: of ? `${of.base}/${of.quote}` : symbol,
    price: (value: Decimal) => show(value, of?.priceDecimals ?? 2),
    amount: (value: Decimal) => show(value, of?.amountDecimals ?? 5),
  };
}

const KINDS_OF_ORDERS: Record<string, Word> = {
  LIMIT: "limit",
  LIMIT_MAKER: "postOnly",
  MARKET: "market",
  STOP_LOSS: "stopLoss",
  STOP_LOSS_LIMIT: "stopLoss",
  TAKE_PROFIT: "takeProfit",
  TAKE_PROFIT_LIMIT: "takeProfit",
};

export function SideOf({ side, type }: { side: Side; type?: string }) {
  const word = type && KINDS_OF_ORDERS[type];
  return (
    <>
      <span class={side === "BUY" ? "buy" : "sell"}>{say(side === "BUY" ? "buy" : "sell")}</span>{" "}
      <span class="soft">{word ? say(word) : type}</span>
    </>
  );
}

/** Of two orders that end each other, the one with a limit takes the profit. */
export const KindOf = ({ order }: { order: Order }) => (
  <SideOf
    side={order.side}
    type={order.type === "LIMIT_MAKER" && account.isLeg(order) ? "TAKE_PROFIT" : order.type}
  />
);

export function Part({ order }: { order: Order }) {
  if (isPending(order)) {
    return <td class="soft">{say("comesLater")}</td>;
  }
  const part = order.amount > 0n ? (order.filled * 100n) / order.amount : order.filled > 0n ? 100n : 0n;
  return (
    <td>
      <progress max={100} value={Number(part)} /> {String(part)} %
    </td>
  );
}
