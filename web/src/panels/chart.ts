// Candles and volume, drawn by lightweight-charts, with the user's open orders as lines. Loaded after the book.
import {
  type CandlestickData,
  CandlestickSeries,
  ColorType,
  CrosshairMode,
  createChart,
  HistogramSeries,
  type IPriceLine,
  LineStyle,
  type UTCTimestamp,
} from "lightweight-charts";
import { account } from "../account/account.ts";
import { isOpen, isPending, type Order } from "../account/order.ts";
import { watch } from "../common/changes.ts";
import { formatFixed, toNumber } from "../common/decimal.ts";
import { t } from "../common/i18n.ts";
import { settings } from "../common/settings.ts";
import { type Candle, market } from "../market/market.ts";
import { dragStops } from "./drag_stops.ts";

const MAX_LINES = 20;
const RIGHT_OFFSET = 4; // in candles
const MAX_BAR_SPACING = 18;
/** A market with fewer 1-minute candles than this opens with 1-second candles. */
const NEW_MARKET_CANDLES = 15;

export type Ohlc = { open: number; high: number; low: number; close: number } | null;

/** Returns a function that removes the chart. `onOhlc` receives the candle under the pointer, or else the newest. */
export function drawCandles(parent: HTMLElement, onOhlc: (candle: Ohlc) => void): () => void {
  const chart = createChart(parent, {
    autoSize: true,
    crosshair: { mode: CrosshairMode.Normal },
    localization: { locale: "en-GB" },
    rightPriceScale: { borderVisible: false, scaleMargins: { top: 0.08, bottom: 0.2 } },
    timeScale: { borderVisible: false, rightOffset: RIGHT_OFFSET, timeVisible: true },
    layout: { attributionLogo: false },
  });
  const candles = chart.addSeries(CandlestickSeries, { priceLineVisible: false, lastValueVisible: false });
  const last = candles.createPriceLine({ price: 0, lineStyle: LineStyle.Dotted, lineWidth: 1, title: "" });
  const volumes = chart.addSeries(HistogramSeries, {
    priceFormat: { type: "volume" },
    priceScaleId: "volume",
    lastValueVisible: false,
    priceLineVisible: false,
  });
  chart.priceScale("volume").applyOptions({ scaleMargins: { top: 0.86, bottom: 0 } });
  let newest: CandlestickData<UTCTimestamp> | null = null;
  let lines: IPriceLine[] = [];
  const stops = new Map<Order, IPriceLine>();
  let drawn = "";
  let colours = readColours(parent);

  const applyTheme = () => {
    colours = readColours(parent);
    const { buy, sell, panel, soft, line } = colours;
    chart.applyOptions({
      layout: {
        background: { type: ColorType.Solid, color: panel },
        textColor: soft,
        fontFamily: getComputedStyle(parent).fontFamily,
        fontSize: 11,
      },
      grid: { vertLines: { visible: false }, horzLines: { color: line } },
    });
    candles.applyOptions({
      upColor: panel,
      downColor: sell,
      borderUpColor: buy,
      borderDownColor: sell,
      wickUpColor: buy,
      wickDownColor: sell,
    });
  };

  const toBar = (candle: Candle) => ({
    time: (candle.time / 1000) as UTCTimestamp,
    open: Number(candle.open),
    high: Number(candle.high),
    low: Number(candle.low),
    close: Number(candle.close),
  });
  const toVolumeBar = (candle: Candle) => ({
    time: (candle.time / 1000) as UTCTimestamp,
    value: Number(candle.volume),
    color: Number(candle.close) >= Number(candle.open) ? colours.buyBar : colours.sellBar,
  });

  const showLast = () => {
    onOhlc(newest);
    if (newest) {
      const color = newest.close >= newest.open ? colours.buy : colours.sell;
      last.applyOptions({
        price: newest.close,
        color,
        axisLabelColor: color,
        axisLabelTextColor: colours.onFill,
      });
    }
  };

  const load = async () => {
    const { instrument, interval } = market;
    const rows = await market.candles().catch(() => null);
    if (!rows || instrument !== market.instrument || interval !== market.interval) {
      return;
    }
    if (market.isNew === null) {
      market.isNew = rows.length < NEW_MARKET_CANDLES;
      if (market.isNew) {
        market.selectInterval("1s");
        return;
      }
    }
    const decimals = instrument?.priceDecimals ?? 2;
    candles.applyOptions({
      priceFormat: {
        type: "custom",
        minMove: 10 ** -decimals,
        formatter: priceFormat(decimals),
      },
    });
    chart.timeScale().applyOptions({ secondsVisible: interval === "1s" });
    candles.setData(rows.map(toBar));
    volumes.setData(rows.map(toVolumeBar));
    const end = rows.at(-1);
    newest = end ? toBar(end) : null;
    showLast();
    const fitted = chart.timeScale().width() / (rows.length + RIGHT_OFFSET);
    chart.timeScale().applyOptions({ barSpacing: Math.min(MAX_BAR_SPACING, Math.max(8, fitted)) });
    chart.timeScale().scrollToRealTime();
  };

  const createOrderLine = (price: bigint, side: string, amount: bigint, marker: string) =>
    candles.createPriceLine({
      price: toNumber(price),
      color: colours.own,
      lineStyle: marker === "◆" ? LineStyle.Dotted : LineStyle.Dashed,
      lineWidth: 1,
      axisLabelVisible: true,
      axisLabelColor: colours.panel,
      axisLabelTextColor: colours.own,
      title: `${marker} ${t(side === "BUY" ? "buy" : "sell")} ${formatFixed(amount, market.instrument?.amountDecimals ?? 8)}`,
    });

  const drawOrders = () => {
    const { instrument } = market;
    const open = [...account.orders.values()].filter(
      (order) => isOpen(order) && order.symbol === instrument?.name,
    );
    const states = open.map((order) => `${order.id} ${order.amount - order.filled} ${order.isWaiting}`);
    const now = `${settings.language} ${settings.theme} ${states}`;
    if (now === drawn || drag.isDragging()) {
      return;
    }
    drawn = now;
    for (const line of lines) {
      candles.removePriceLine(line);
    }
    stops.clear();
    const sums = new Map<string, { side: string; price: bigint; amount: bigint }>();
    for (const { side, price, amount, filled } of open.filter((order) => !order.isWaiting)) {
      const before = sums.get(`${side} ${price}`)?.amount ?? 0n;
      sums.set(`${side} ${price}`, { side, price, amount: before + amount - filled });
    }
    lines = [...sums.values()]
      .slice(0, MAX_LINES)
      .map(({ side, price, amount }) => createOrderLine(price, side, amount, "◆"));
    // A pending take-profit order has no trigger, so its line is at the limit price.
    const linePrice = (order: Order) =>
      order.trigger > 0n || order.trail > 0 || !isPending(order) ? order.trigger : order.price;
    for (const order of open
      .filter((order) => order.isWaiting && linePrice(order) > 0n)
      .slice(0, MAX_LINES)) {
      const line = createOrderLine(
        linePrice(order),
        order.side,
        order.amount,
        order.list === null ? "⇕" : "◇",
      );
      if (order.list === null) {
        stops.set(order, line);
      }
      lines.push(line);
    }
  };

  const drag = dragStops(parent, candles, stops, () => {
    drawn = "";
    drawOrders();
  });
  market.onCandles = () => void load();
  market.onCandle = (candle) => {
    const bar = toBar(candle);
    if (!newest || bar.time >= newest.time) {
      newest = bar;
      candles.update(bar);
      volumes.update(toVolumeBar(candle));
      showLast();
    }
  };
  chart.subscribeCrosshairMove((move) => {
    onOhlc((move.seriesData.get(candles) as CandlestickData | undefined) ?? newest);
  });
  const cleanups = [
    watch(["account"], drawOrders),
    watch(["settings"], () => {
      applyTheme();
      drawOrders();
      void load();
    }),
  ];
  applyTheme();
  drawOrders();
  void load();
  return () => {
    market.onCandles = () => undefined;
    market.onCandle = () => undefined;
    for (const cleanup of cleanups) {
      cleanup();
    }
    drag.dispose();
    chart.remove();
  };
}

/** Draws the cumulative depth around the mid price on a canvas. */
export function drawDepth(parent: HTMLElement): () => void {
  const canvas = document.createElement("canvas");
  parent.replaceChildren(canvas);
  const draw = () => {
    const [width, height, scale] = [parent.clientWidth, parent.clientHeight, devicePixelRatio];
    canvas.width = width * scale;
    canvas.height = height * scale;
    const context = canvas.getContext("2d");
    const { bids, asks } = market.book;
    const [bid, ask] = [bids[0], asks[0]];
    if (!context || !bid || !ask) {
      return;
    }
    const colours = readColours(parent);
    const middle = toNumber(bid.price + ask.price) / 2;
    // The range ends where the shallower side ends, so that both sides are complete.
    const halfRange = Math.min(
      middle - toNumber(bids[Math.min(bids.length, 500) - 1]?.price ?? 0n),
      toNumber(asks[Math.min(asks.length, 500) - 1]?.price ?? 0n) - middle,
      middle,
    );
    const sums = [bids, asks].map((levels) => {
      let sum = 0;
      const points = levels.map(({ price, amount }) => {
        sum += toNumber(amount);
        return { at: toNumber(price), sum };
      });
      return points.filter(({ at }) => Math.abs(at - middle) <= halfRange * 1.0001);
    });
    const top = Math.max(...sums.map((side) => side.at(-1)?.sum ?? 0), 1e-8) * 1.15;
    const baseline = height - 24;
    const x = (price: number) => ((price - middle) / halfRange) * (width / 2) + width / 2;
    const y = (sum: number) => baseline - (sum / top) * baseline;
    context.scale(scale, scale);
    context.font = `11px ${getComputedStyle(parent).fontFamily}`;
    context.textBaseline = "middle";
    for (let part = 1; part <= 4; part++) {
      const sum = (top * part) / 5;
      context.fillStyle = colours.line;
      context.fillRect(0, Math.round(y(sum)), width, 1);
      context.fillStyle = colours.soft;
      context.textAlign = "right";
      context.fillText(sum.toPrecision(3), width - 8, y(sum) - 9);
    }
    sums.forEach((side, index) => {
      const end = index === 0 ? 0 : width;
      context.beginPath();
      context.moveTo(x(side[0]?.at ?? middle), baseline);
      let before = 0;
      for (const { at, sum } of side) {
        context.lineTo(x(at), y(before));
        context.lineTo(x(at), y(sum));
        before = sum;
      }
      context.lineTo(end, y(before));
      context.strokeStyle = index === 0 ? colours.buy : colours.sell;
      context.lineWidth = 1.5;
      context.stroke();
      context.lineTo(end, baseline);
      context.closePath();
      context.fillStyle = index === 0 ? colours.buyBar : colours.sellBar;
      context.fill();
    });
    const format = priceFormat(market.instrument?.priceDecimals ?? 2);
    context.fillStyle = colours.soft;
    context.textAlign = "center";
    for (const part of width < 500 ? [-0.6, 0, 0.6] : [-0.75, -0.375, 0, 0.375, 0.75]) {
      context.fillText(format(middle + part * halfRange), x(middle + part * halfRange), height - 11);
    }
  };
  const unwatch = watch(["book", "settings"], draw);
  const observer = new ResizeObserver(draw);
  observer.observe(parent);
  return () => {
    unwatch();
    observer.disconnect();
    parent.replaceChildren();
  };
}

function priceFormat(decimals: number): (price: number) => string {
  const format = new Intl.NumberFormat("en", {
    minimumFractionDigits: decimals,
    maximumFractionDigits: decimals,
  });
  return (price) => format.format(price);
}

function readColours(element: HTMLElement) {
  const style = getComputedStyle(element);
  const colour = (name: string) => style.getPropertyValue(`--${name}`).trim();
  return {
    buy: colour("buy"),
    sell: colour("sell"),
    buyBar: colour("buy-bar"),
    sellBar: colour("sell-bar"),
    panel: colour("panel"),
    soft: colour("soft"),
    line: colour("line"),
    own: colour("mine"),
    onFill: colour("on-fill"),
  };
}
