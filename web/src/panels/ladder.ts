// Draws book and trades. The rows are made once for the room that there is, and written over: hundreds of changes a
// second cost no new elements.
import { account } from "../account/account.ts";
import { isOpen } from "../account/order.ts";
import { approximate, type Decimal, decimalsOf, show } from "../common/decimal.ts";
import { grouped, groupOf, type Level } from "../market/book.ts";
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

/** Writes only what has changed: the browser would lay out the row again. */
function write(element: HTMLElement, text: string): void {
  if (element.textContent !== text) {
    element.textContent = text;
  }
}

function makeRows(parent: HTMLElement, count: number, role: string): Row[] {
  const rows = Array.from({ length: Math.max(0, count) }, () => {
    const element = document.createElement(role);
    element.className = "row";
    if (role === "button") {
      element.tabIndex = -1; // the price field has the same by keyboard
    }
    const part = (name: string) => {
      const one = document.createElement("span");
      one.className = name;
      element.append(one);
      return one;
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
      this.asks = makeRows(this.parts.asks, levels, "button");
      this.bids = makeRows(this.parts.bids, levels, "button");
      this.trades = makeRows(this.parts.trades, trades, "div");
    }
  }

  drawBook(step: Decimal): void {
    const { book, instrument } = market;
    if (!instrument) {
      return;
    }
    const mine = [...account.orders.values()].filter(
      (one) => isOpen(one) && !one.waits && one.symbol === instrument.name,
    );
    for (const [rows, levels, up] of [
      [this.asks, book.asks, true],
      [this.bids, book.bids, false],
    ] as const) {
      const own = new Set(
        mine.filter(({ side }) => (side === "SELL") === up).map(({ price }) => groupOf(price, step, up)),
      );
      drawSide(rows, grouped(levels, step, up, rows.length), own, {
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
        write(row.mark, own.has(trade.id) ? "◆" : "");
        write(row.price, show(trade.price, instrument.priceDecimals));
        write(row.amount, show(trade.amount, instrument.amountDecimals));
        write(row.last, new Date(trade.time).toISOString().slice(11, 19));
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
  const total = approximate(levels.reduce((sum, { amount }) => sum + amount, 0n)) || 1;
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
      row.bar.style.transform = `scaleX(${(approximate(sum) / total).toFixed(3)})`;
      write(row.mark, isOwn ? "◆" : "");
      write(row.price, show(level.price, decimals.price));
      write(row.amount, show(level.amount, decimals.amount));
      write(row.last, show(sum, Math.min(3, decimals.amount)));
    }
  });
}
