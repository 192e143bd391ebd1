// Cells shared by the order and trade tables.

import { account } from "../account/account.ts";
import { isPending, type Order, type Side } from "../account/order.ts";
import { type Decimal, formatFixed } from "../common/decimal.ts";
import { type TextKey, t } from "../common/i18n.ts";
import { market } from "../market/market.ts";

/** Returns the display name of a symbol, and formatters with its price and amount precision. */
export function formatters(symbol: string) {
  const instrument = market.instruments.find((item) => item.name === symbol);
  return {
    name: instrument ? `${instrument.base}/${instrument.quote}` : symbol,
    price: (value: Decimal) => formatFixed(value, instrument?.priceDecimals ?? 2),
    amount: (value: Decimal) => formatFixed(value, instrument?.amountDecimals ?? 5),
  };
}

const TYPE_LABELS: Record<string, TextKey> = {
  LIMIT: "limit",
  LIMIT_MAKER: "postOnly",
  MARKET: "market",
  STOP_LOSS: "stopLoss",
  STOP_LOSS_LIMIT: "stopLoss",
  TAKE_PROFIT: "takeProfit",
  TAKE_PROFIT_LIMIT: "takeProfit",
};

export function SideLabel({ side, type }: { side: Side; type?: string }) {
  const textKey = type && TYPE_LABELS[type];
  return (
    <>
      <span class={side === "BUY" ? "buy" : "sell"}>{t(side === "BUY" ? "buy" : "sell")}</span>{" "}
      <span class="soft">{textKey ? t(textKey) : type}</span>
    </>
  );
}

/** In an OCO, the LIMIT_MAKER leg is the take profit. */
export const OrderTypeLabel = ({ order }: { order: Order }) => (
  <SideLabel
    side={order.side}
    type={order.type === "LIMIT_MAKER" && account.isLeg(order) ? "TAKE_PROFIT" : order.type}
  />
);

export function FillProgress({ order }: { order: Order }) {
  if (isPending(order)) {
    return <td class="soft">{t("pending")}</td>;
  }
  const percent = order.amount > 0n ? (order.filled * 100n) / order.amount : order.filled > 0n ? 100n : 0n;
  return (
    <td>
      <progress max={100} value={Number(percent)} /> {String(percent)} %
    </td>
  );
}
