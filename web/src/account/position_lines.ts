// The prices of the user's position and orders in a contract, which the chart draws as lines.
import { type Decimal, formatFixed } from "../common/decimal.ts";
import { t } from "../common/i18n.ts";
import type { Instrument } from "../market/instrument.ts";
import { futures } from "./futures.ts";
import { abs } from "./margin.ts";
import { tTrade } from "./trade_texts.ts";

export interface PositionLine {
  kind: "entry" | "liquidation" | "order" | "takeProfit" | "stopLoss";
  price: Decimal;
  label: string;
}

/** Changes with the topic "account". A spot market has no such lines. */
export function positionLines({ symbol, isContract, amountDecimals }: Instrument): PositionLine[] {
  const isHere = (row: { symbol: string }) => isContract && row.symbol === symbol;
  const sized = (name: string, amount: Decimal) =>
    amount === 0n ? name : `${name} ${formatFixed(abs(amount), amountDecimals)}`;
  const lines: PositionLine[] = [];
  for (const { amount, entryPrice, liquidation } of futures.positions.filter(isHere)) {
    if (amount !== 0n) {
      lines.push(
        { kind: "entry", price: entryPrice, label: sized(t(amount > 0n ? "long" : "short"), amount) },
        { kind: "liquidation", price: liquidation, label: tTrade("liqPrice") },
      );
    }
  }
  for (const order of futures.orders.filter(isHere)) {
    const exit = order.type.startsWith("STOP_LOSS") ? "stopLoss" : "takeProfit";
    const kind = order.isReducing && order.trigger > 0n ? exit : "order";
    const name = t(kind !== "order" ? kind : order.side === "BUY" ? "buy" : "sell");
    // The exchange does not report the current trigger of a trailing stop.
    if (order.callbackRate === 0n) {
      lines.push({
        kind,
        price: order.trigger || order.price,
        label: sized(name, order.amount - order.filled),
      });
    }
  }
  return lines.filter(({ price }) => price > 0n);
}
