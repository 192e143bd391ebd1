// Draws the order book and recent trades. Rows are created once to fit the panel and then updated in place, so hundreds
// of updates per second create no new elements.
import { account } from "../account/account.ts";
import { isOpen } from "../account/order.ts";
import { type Decimal, decimalsOf, formatFixed, toNumber } from "../common/decimal.ts";
import { groupLevels, groupPrice, type Level } from "../market/book.ts";
import { market } from "../market/market.ts";

interface Row {
  element: HTMLElement;
  bar: HTMLElement;
  mark: HTMLElement;
  price: HTMLElement;
  amount: HTMLElement;
  last: HTMLElement;
  value: Decimal;
  sum: Decimal;
}

/** Skips unchanged text, because any write makes the browser lay out the row again. */
function setText(element: HTMLElement, text: string): void {
  if (element.textContent !== text) {
    element.textContent = text;
  }
}

function createRows(parent: HTMLElement, count: number, tag: string): Row[] {
  const rows = Array.from({ length: Math.max(0, count) }, () => {
    const element = document.createElement(tag);
    element.className = "row";
    if (tag === "button") {
      element.tabIndex = -1; // keyboard users set the price in the price field
    }
    const part = (name: string) => {
      const span = document.createElement("span");
      span.className = name;
      element.append(span);
      return span;
    };
    return {
      element,
      bar: part("bar"),
      mark: part("mark"),
      price: part("price"),
      amount: part("amount"),
      last: part("last"),
      value: 0n,
      sum: 0n,
    };
  });
  parent.replaceChildren(...rows.map(({ element }) => element));
  return rows;
}

export class Ladder {
  private asks: Row[] = [];
  private bids: Row[] = [];
  private trades: Row[] = [];

  constructor(
    private readonly parts: { asks: HTMLElement; bids: HTMLElement; trades: HTMLElement },
    private readonly onPrice: (price: Decimal, sum: Decimal | null) => void,
  ) {
    for (const side of [parts.asks, parts.bids]) {
      side.addEventListener("click", (event) => {
        const row = [...this.asks, ...this.bids].find(({ element }) =>
          element.contains(event.target as Node),
        );
        if (row && row.value > 0n) {
          this.onPrice(row.value, event.shiftKey ? row.sum : null);
        }
      });
    }
  }

  fit(levels: number, trades: number): void {
    if (levels !== this.asks.length || trades !== this.trades.length) {
      this.asks = createRows(this.parts.asks, levels, "button");
      this.bids = createRows(this.parts.bids, levels, "button");
      this.trades = createRows(this.parts.trades, trades, "div");
    }
  }

  drawBook(step: Decimal): void {
    const { book, instrument } = market;
    if (!instrument) {
      return;
    }
    const ownOrders = [...account.orders.values()].filter(
      (span) => isOpen(span) && !span.isWaiting && span.symbol === instrument.name,
    );
    for (const [rows, levels, up] of [
      [this.asks, book.asks, true],
      [this.bids, book.bids, false],
    ] as const) {
      const own = new Set(
        ownOrders
          .filter(({ side }) => (side === "SELL") === up)
          .map(({ price }) => groupPrice(price, step, up)),
      );
      drawSide(rows, groupLevels(levels, step, up, rows.length), own, {
        price: decimalsOf(step),
        amount: instrument.amountDecimals,
      });
    }
  }

  drawTrades(): void {
    const { instrument, trades } = market;
    const own = new Set(
      [...account.fills.values()].filter((f) => f.symbol === instrument?.name).map((f) => f.id),
    );
    this.trades.forEach((row, index) => {
      const trade = trades[index];
      row.element.hidden = !trade;
      if (trade && instrument) {
        row.element.dataset.side = trade.up ? "BUY" : "SELL";
        setText(row.mark, own.has(trade.id) ? "◆" : "");
        setText(row.price, formatFixed(trade.price, instrument.priceDecimals));
        setText(row.amount, formatFixed(trade.amount, instrument.amountDecimals));
        setText(row.last, new Date(trade.time).toISOString().slice(11, 19));
      }
    });
  }
}

function drawSide(
  rows: Row[],
  levels: Level[],
  own: Set<Decimal>,
  decimals: { price: number; amount: number },
): void {
  const total = toNumber(levels.reduce((sum, { amount }) => sum + amount, 0n)) || 1;
  let sum = 0n;
  rows.forEach((row, index) => {
    const level = levels[index];
    row.element.classList.toggle("empty", !level);
    row.value = level?.price ?? 0n;
    if (level) {
      sum += level.amount;
      row.sum = sum;
      const isOwn = own.has(level.price);
      row.element.classList.toggle("own", isOwn);
      row.bar.style.transform = `scaleX(${(toNumber(sum) / total).toFixed(3)})`;
      setText(row.mark, isOwn ? "◆" : "");
      setText(row.price, formatFixed(level.price, decimals.price));
      setText(row.amount, formatFixed(level.amount, decimals.amount));
      setText(row.last, formatFixed(sum, Math.min(3, decimals.amount)));
    }
  });
}
