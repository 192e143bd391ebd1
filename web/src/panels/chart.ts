// Candles and volume by lightweight-charts, with the user's open orders as lines. Loaded after the book.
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
import { approximate, show } from "../common/decimal.ts";
import { say } from "../common/i18n.ts";
import { settings } from "../common/settings.ts";
import { type Candle, market } from "../market/market.ts";
import { dragStops } from "./drag_stops.ts";

const MOST_LINES = 20;
const RIGHT_OFFSET = 4; // in candles
const WIDEST_BAR = 18;
/** A market with fewer minutes than these is shown by the second. */
const YOUNG = 15;

export type Shown = { open: number; high: number; low: number; close: number } | null;

/** Returns the function that removes the chart. `onShown`: the candle under the pointer, else the newest. */
export function drawCandles(parent: HTMLElement, onShown: (candle: Shown) => void): () => void {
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
  let colours = coloursOf(parent);

  const dress = () => {
    colours = coloursOf(parent);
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

  const barOf = (candle: Candle) => ({
    time: (candle.time / 1000) as UTCTimestamp,
    open: Number(candle.open),
    high: Number(candle.high),
    low: Number(candle.low),
    close: Number(candle.close),
  });
  const volumeOf = (candle: Candle) => ({
    time: (candle.time / 1000) as UTCTimestamp,
    value: Number(candle.volume),
    color: Number(candle.close) >= Number(candle.open) ? colours.buyBar : colours.sellBar,
  });

  const showLast = () => {
    onShown(newest);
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
    if (market.isYoung === null) {
      market.isYoung = rows.length < YOUNG;
      if (market.isYoung) {
        market.chooseInterval("1s");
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
    candles.setData(rows.map(barOf));
    volumes.setData(rows.map(volumeOf));
    const end = rows.at(-1);
    newest = end ? barOf(end) : null;
    showLast();
    const whole = chart.timeScale().width() / (rows.length + RIGHT_OFFSET);
    chart.timeScale().applyOptions({ barSpacing: Math.min(WIDEST_BAR, Math.max(8, whole)) });
    chart.timeScale().scrollToRealTime();
  };

  const lineOf = (price: bigint, side: string, amount: bigint, sign: string) =>
    candles.createPriceLine({
      price: approximate(price),
      color: colours.mine,
      lineStyle: sign === "◆" ? LineStyle.Dotted : LineStyle.Dashed,
      lineWidth: 1,
      axisLabelVisible: true,
      axisLabelColor: colours.panel,
      axisLabelTextColor: colours.mine,
      title: `${sign} ${say(side === "BUY" ? "buy" : "sell")} ${show(amount, market.instrument?.amountDecimals ?? 8)}`,
    });

  const drawOrders = () => {
    const { instrument } = market;
    const open = [...account.orders.values()].filter((one) => isOpen(one) && one.symbol === instrument?.name);
    const states = open.map((one) => `${one.id} ${one.amount - one.filled} ${one.waits}`);
    const now = `${settings.language} ${settings.theme} ${states}`;
    if (now === drawn || drag.isHeld()) {
      return;
    }
    drawn = now;
    for (const line of lines) {
      candles.removePriceLine(line);
    }
    stops.clear();
    const sums = new Map<string, { side: string; price: bigint; amount: bigint }>();
    for (const { side, price, amount, filled } of open.filter((one) => !one.waits)) {
      const before = sums.get(`${side} ${price}`)?.amount ?? 0n;
      sums.set(`${side} ${price}`, { side, price, amount: before + amount - filled });
    }
    lines = [...sums.values()]
      .slice(0, MOST_LINES)
      .map(({ side, price, amount }) => lineOf(price, side, amount, "◆"));
    // A sale that follows a purchase may wait without a trigger.
    const placeOf = (order: Order) =>
      order.trigger > 0n || order.trail > 0 || !isPending(order) ? order.trigger : order.price;
    for (const order of open.filter((one) => one.waits && placeOf(one) > 0n).slice(0, MOST_LINES)) {
      const line = lineOf(placeOf(order), order.side, order.amount, order.list === null ? "⇕" : "◇");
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
    const bar = barOf(candle);
    if (!newest || bar.time >= newest.time) {
      newest = bar;
      candles.update(bar);
      volumes.update(volumeOf(candle));
      showLast();
    }
  };
  chart.subscribeCrosshairMove((move) => {
    onShown((move.seriesData.get(candles) as CandlestickData | undefined) ?? newest);
  });
  const ends = [
    watch(["account"], drawOrders),
    watch(["settings"], () => {
      dress();
      drawOrders();
      void load();
    }),
  ];
  dress();
  drawOrders();
  void load();
  return () => {
    market.onCandles = () => undefined;
    market.onCandle = () => undefined;
    for (const end of ends) {
      end();
    }
    drag.end();
    chart.remove();
  };
}

/** Sums of the book around the middle, on a canvas. */
export function drawDepth(parent: HTMLElement): () => void {
  const canvas = document.createElement("canvas");
  parent.replaceChildren(canvas);
  const draw = () => {
    const [width, height, scale] = [parent.clientWidth, parent.clientHeight, devicePixelRatio];
    canvas.width = width * scale;
    canvas.height = height * scale;
    const pen = canvas.getContext("2d");
    const { bids, asks } = market.book;
    const [bid, ask] = [bids[0], asks[0]];
    if (!pen || !bid || !ask) {
      return;
    }
    const colours = coloursOf(parent);
    const middle = approximate(bid.price + ask.price) / 2;
    // As wide as the nearer one of the two ends, so that both sides are complete.
    const reach = Math.min(
      middle - approximate(bids[Math.min(bids.length, 500) - 1]?.price ?? 0n),
      approximate(asks[Math.min(asks.length, 500) - 1]?.price ?? 0n) - middle,
      middle,
    );
    const sums = [bids, asks].map((levels) => {
      let sum = 0;
      const points = levels.map(({ price, amount }) => {
        sum += approximate(amount);
        return { at: approximate(price), sum };
      });
      return points.filter(({ at }) => Math.abs(at - middle) <= reach * 1.0001);
    });
    const top = Math.max(...sums.map((side) => side.at(-1)?.sum ?? 0), 1e-8) * 1.15;
    const foot = height - 24;
    const x = (price: number) => ((price - middle) / reach) * (width / 2) + width / 2;
    const y = (sum: number) => foot - (sum / top) * foot;
    pen.scale(scale, scale);
    pen.font = `11px ${getComputedStyle(parent).fontFamily}`;
    pen.textBaseline = "middle";
    for (let part = 1; part <= 4; part++) {
      const sum = (top * part) / 5;
      pen.fillStyle = colours.line;
      pen.fillRect(0, Math.round(y(sum)), width, 1);
      pen.fillStyle = colours.soft;
      pen.textAlign = "right";
      pen.fillText(sum.toPrecision(3), width - 8, y(sum) - 9);
    }
    sums.forEach((side, index) => {
      const end = index === 0 ? 0 : width;
      pen.beginPath();
      pen.moveTo(x(side[0]?.at ?? middle), foot);
      let before = 0;
      for (const { at, sum } of side) {
        pen.lineTo(x(at), y(before));
        pen.lineTo(x(at), y(sum));
        before = sum;
      }
      pen.lineTo(end, y(before));
      pen.strokeStyle = index === 0 ? colours.buy : colours.sell;
      pen.lineWidth = 1.5;
      pen.stroke();
      pen.lineTo(end, foot);
      pen.closePath();
      pen.fillStyle = index === 0 ? colours.buyBar : colours.sellBar;
      pen.fill();
    });
    const format = priceFormat(market.instrument?.priceDecimals ?? 2);
    pen.fillStyle = colours.soft;
    pen.textAlign = "center";
    for (const part of width < 500 ? [-0.6, 0, 0.6] : [-0.75, -0.375, 0, 0.375, 0.75]) {
      pen.fillText(format(middle + part * reach), x(middle + part * reach), height - 11);
    }
  };
  const end = watch(["book", "settings"], draw);
  const observer = new ResizeObserver(draw);
  observer.observe(parent);
  return () => {
    end();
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

function coloursOf(element: HTMLElement) {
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
    mine: colour("mine"),
    onFill: colour("on-fill"),
  };
}
