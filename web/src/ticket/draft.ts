// The order that the ticket describes, and the market and account data against which the ticket checks it.
import type { Side } from "../account/order.ts";
import type { Decimal } from "../common/decimal.ts";
import type { Level } from "../market/book.ts";
import type { Instrument } from "../market/instrument.ts";

/** The order kinds that the page supports. It offers a kind if exchangeInfo lists one of its types for the symbol. */
export const KINDS = [
  { kind: "limit", types: ["LIMIT", "LIMIT_MAKER"], hasPrice: true },
  { kind: "market", types: ["MARKET"], hasPrice: false },
  {
    kind: "stop",
    types: ["STOP_LOSS", "STOP_LOSS_LIMIT", "TAKE_PROFIT", "TAKE_PROFIT_LIMIT"],
    hasPrice: true,
  },
  { kind: "trailing", types: ["STOP_LOSS"], hasPrice: false },
] as const;

export type Kind = (typeof KINDS)[number]["kind"];
export type TimeInForce = "GTC" | "IOC" | "FOK";

/** The take profit and stop loss attached to an order. At least one field is set. */
export interface Bracket {
  /** The take-profit price. */
  profit: Decimal | null;
  /** The stop-loss trigger price. */
  stop: Decimal | null;
  /** A trailing distance instead of `stop`, as a fraction of the price. */
  trail: Decimal | null;
}

export interface OrderDraft {
  side: Side;
  /** A trailing stop is a stop with a `trail`. */
  kind: Exclude<Kind, "trailing">;
  price: Decimal | null; // null if empty, or for a market order
  /** The trigger price of a stop order. */
  trigger: Decimal | null;
  /** A trailing distance instead of `trigger`, as a fraction of the price. */
  trail: Decimal | null;
  /** The price at which a trailing stop starts to trail; null: immediately. */
  activation: Decimal | null;
  /** A take-profit price that makes a stop order an OCO. */
  profit: Decimal | null;
  /** The exits attached to a spot limit buy, or to an opening futures order. */
  bracket: Bracket | null;
  amount: Decimal | null;
  /** The visible amount of an iceberg order; null if the whole order is visible. */
  displayQty: Decimal | null;
  /** `amount` is in the quote asset (market orders only). */
  inQuote: boolean;
  postOnly: boolean;
  timeInForce: TimeInForce;
}

export interface MarketContext {
  instrument: Instrument;
  bids: readonly Level[];
  asks: readonly Level[];
  last: Decimal; // the price that a stop watches: the last price, or a contract's mark price
  fees: { taker: Decimal; maker: Decimal };
  free: { base: Decimal; quote: Decimal } | null; // null: not logged in
}
