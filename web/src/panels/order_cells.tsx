// Cells shared by the order and trade tables.

import { account } from "../account/account.ts";
import { isPending, type Order, type Side } from "../account/order.ts";
import { tTrade } from "../account/trade_texts.ts";
import { type Decimal, formatFixed } from "../common/decimal.ts";
import { type TextKey, t } from "../common/i18n.ts";
import { formatDateTime } from "../common/time.ts";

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
      <span class="soft">
        {textKey ? t(textKey) : type === "TRAILING_STOP_MARKET" ? tTrade("trailingStop") : type}
      </span>
    </>
  );
}

/** In an OCO, the LIMIT_MAKER leg is the take profit. */
export const OrderTypeLabel = ({ order }: { order: Order }) => (
  <SideLabel
    side={order.side}
    type={
      order.trail > 0
        ? "TRAILING_STOP_MARKET"
        : order.type === "LIMIT_MAKER" && account.isLeg(order)
          ? "TAKE_PROFIT"
          : order.type
    }
  />
);

export function DateCell({ time }: { time: number }) {
  const [date, clock] = formatDateTime(time).split(" ");
  return (
    <td class="soft">
      <span class="date">{date}</span> {clock}
    </td>
  );
}

/** A gain or a loss, with its sign and colour. */
export function Signed({
  value,
  decimals = 2,
  unit = "",
}: {
  value: Decimal;
  decimals?: number;
  unit?: string;
}) {
  return (
    <span class={value > 0n ? "buy" : value < 0n ? "sell" : ""}>
      {`${value > 0n ? "+" : ""}${formatFixed(value, decimals)} ${unit}`.trim()}
    </span>
  );
}

const STATES: Record<string, TextKey> = {
  CANCELED: "CANCELED",
  EXPIRED: "EXPIRED",
  EXPIRED_IN_MATCH: "EXPIRED",
  FILLED: "FILLED",
  NEW: "NEW",
  PARTIALLY_FILLED: "PARTIALLY_FILLED",
  REJECTED: "REJECTED",
};

export function statusLabel(status: string): string {
  const textKey = STATES[status];
  return textKey
    ? t(textKey)
    : status === "TRIGGERED" || status === "FINISHED"
      ? tTrade("triggered")
      : status;
}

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
