// The order that the ticket describes, and the market and account data against which the ticket checks it.
import type { Side } from "../account/order.ts";
import type { Decimal } from "../common/decimal.ts";
import type { Level } from "../market/book.ts";
import type { Instrument } from "../market/instrument.ts";

/** The ways to order that the page knows. It offers those that exchangeInfo lists for the symbol. */
export const KINDS = [
  { kind: "limit", types: ["LIMIT", "LIMIT_MAKER"], hasPrice: true },
  { kind: "market", types: ["MARKET"], hasPrice: false },
  {
    kind: "stop",
    types: ["STOP_LOSS", "STOP_LOSS_LIMIT", "TAKE_PROFIT", "TAKE_PROFIT_LIMIT"],
    hasPrice: true,
  },
] as const;

export type Kind = (typeof KINDS)[number]["kind"];
export type TimeInForce = "GTC" | "IOC" | "FOK";

/** At least one of them is given. */
export interface Protection {
  /** The price at which it takes the profit. */
  profit: Decimal | null;
  /** The price at which it is stopped. */
  stop: Decimal | null;
  /** Instead of `stop`: it follows the price at this distance, as a part of the price. */
  trail: Decimal | null;
}

export interface Wish {
  side: Side;
  kind: Kind;
  price: Decimal | null; // null: none, or a market order
  /** At this price the order begins to trade. */
  trigger: Decimal | null;
  /** Instead of a trigger: it follows the price at this distance, as a part of the price. */
  trail: Decimal | null;
  /** Of a stop: the price at which another order takes the profit. One of the two ends the other. */
  profit: Decimal | null;
  /** Of a purchase with a price: sells what it has bought. */
  protection: Protection | null;
  amount: Decimal | null;
  /** The most that the book shows at a time; null: all. */
  shown: Decimal | null;
  /** The amount is what a market order may cost, in the quote asset. */
  inQuote: boolean;
  postOnly: boolean;
  timeInForce: TimeInForce;
}

export interface Surroundings {
  instrument: Instrument;
  bids: readonly Level[];
  asks: readonly Level[];
  last: Decimal; // price
  fees: { taker: Decimal; maker: Decimal };
  free: { base: Decimal; quote: Decimal } | null; // null: not logged in
}
