import { watch } from "../common/changes.ts";
import { toNumber } from "../common/decimal.ts";
import { market } from "../market/market.ts";
import { priceFormat, readColours } from "./chart_style.ts";

/** Draws the cumulative depth around the mid price on a canvas. */
export function drawDepth(parent: HTMLElement): () => void {
  const canvas = document.createElement("canvas");
  parent.replaceChildren(canvas);
  const amountFormat = new Intl.NumberFormat("en", { maximumSignificantDigits: 3 });
  const draw = () => {
    const [width, height, scale] = [parent.clientWidth, parent.clientHeight, devicePixelRatio];
    canvas.width = width * scale;
    canvas.height = height * scale;
    const context = canvas.getContext("2d");
    const { bids, asks } = market.book;
    const [bid, ask] = [bids[0], asks[0]];
    if (!context || !bid || !ask || bid.price >= ask.price) {
      return; // an auction's book may be crossed, and then has no mid price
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
      context.fillText(amountFormat.format(sum), width - 8, y(sum) - 9);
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
