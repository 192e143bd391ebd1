// The user's orders and positions as horizontal lines on the candle chart.
import { type IPriceLine, type ISeriesApi, LineStyle } from "lightweight-charts";
import { account } from "../account/account.ts";
import { isOpen, isPending, type Order } from "../account/order.ts";
import { positionLines } from "../account/position_lines.ts";
import { watch } from "../common/changes.ts";
import { type Decimal, formatFixed, toNumber } from "../common/decimal.ts";
import { t } from "../common/i18n.ts";
import { settings } from "../common/settings.ts";
import type { Instrument } from "../market/instrument.ts";
import { market } from "../market/market.ts";
import { readColours } from "./chart_style.ts";
import { dragStops } from "./drag_stops.ts";

const MAX_LINES_PER_KIND = 20;

const STYLES = {
  entry: ["own", LineStyle.Solid],
  liquidation: ["sell", LineStyle.Solid],
  order: ["own", LineStyle.Dotted],
  stop: ["own", LineStyle.Dashed],
  stopLoss: ["sell", LineStyle.Dashed],
  takeProfit: ["buy", LineStyle.Dashed],
} as const;

interface Line {
  kind: keyof typeof STYLES;
  price: Decimal;
  label: string;
  /** The order that dragging this line amends. */
  draggable?: Order;
}

function spotLines(instrument: Instrument): Line[] {
  const label = (marker: string, side: string, amount: Decimal) =>
    `${marker} ${t(side === "BUY" ? "buy" : "sell")} ${formatFixed(amount, instrument.amountDecimals)}`;
  const levels = new Map<string, Line & { amount: Decimal }>();
  const stops: Line[] = [];
  for (const order of account.orders.values()) {
    if (!isOpen(order) || order.symbol !== instrument.name) {
      continue;
    }
    if (!order.isWaiting) {
      const key = `${order.side} ${order.price}`;
      const amount = (levels.get(key)?.amount ?? 0n) + order.amount - order.filled;
      levels.set(key, { kind: "order", price: order.price, label: label("◆", order.side, amount), amount });
      continue;
    }
    // A pending take-profit order has no trigger, so its line is at the limit price.
    const price = order.trigger > 0n || order.trail > 0 || !isPending(order) ? order.trigger : order.price;
    if (price > 0n) {
      stops.push(
        order.list === null
          ? { kind: "stop", price, label: label("⇕", order.side, order.amount), draggable: order }
          : { kind: "stop", price, label: label("◇", order.side, order.amount) },
      );
    }
  }
  return [[...levels.values()], stops].flatMap((lines) => lines.slice(0, MAX_LINES_PER_KIND));
}

/** Keeps the selected market's lines on `series`. Returns a function that stops doing so. */
export function drawLines(parent: HTMLElement, series: ISeriesApi<"Candlestick">): () => void {
  const stops = new Map<Order, IPriceLine>();
  let priceLines: IPriceLine[] = [];
  let drawn = "";

  const draw = () => {
    const { instrument } = market;
    if (!instrument || drag.isDragging()) {
      return;
    }
    const lines: Line[] = instrument.isContract ? positionLines(instrument) : spotLines(instrument);
    const now = `${settings.theme} ${lines.map(({ price, label, draggable }) => [price, label, draggable?.id])}`;
    if (now === drawn) {
      return;
    }
    drawn = now;
    for (const line of priceLines) {
      series.removePriceLine(line);
    }
    stops.clear();
    const colours = readColours(parent);
    priceLines = lines.map(({ kind, price, label, draggable }) => {
      const [colour, lineStyle] = STYLES[kind];
      const line = series.createPriceLine({
        price: toNumber(price),
        color: colours[colour],
        lineStyle,
        lineWidth: 1,
        axisLabelColor: colours.panel,
        axisLabelTextColor: colours[colour],
        title: label,
      });
      if (draggable) {
        stops.set(draggable, line);
      }
      return line;
    });
  };

  const drag = dragStops(parent, series, stops, () => {
    drawn = "";
    draw();
  });
  const unwatch = watch(["account", "market", "settings"], draw);
  draw();
  return () => {
    unwatch();
    drag.dispose();
  };
}
