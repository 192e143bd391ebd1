// The state of the order ticket. Market updates never change the user's input; another market or user clears it.
import { account } from "../account/account.ts";
import { placeWithExits } from "../account/attached_exits.ts";
import { futures } from "../account/futures.ts";
import { placeOrder } from "../account/futures_actions.ts";
import type { WorkingType } from "../account/futures_rows.ts";
import type { Side } from "../account/order.ts";
import type { Rejection } from "../account/session.ts";
import { markChanged } from "../common/changes.ts";
import {
  AMOUNT_DECIMALS,
  type Decimal,
  formatFixed,
  parseInput,
  parsePriceOrPercent,
  roundDown,
} from "../common/decimal.ts";
import { type Parameters, randomId } from "../common/sign.ts";
import type { Instrument } from "../market/instrument.ts";
import { market } from "../market/market.ts";
import { KINDS, type Kind, type OrderDraft, type TimeInForce } from "./draft.ts";
import {
  amountForPercent,
  amountForTotal,
  type Estimate,
  estimateOrder,
  expectedPrice,
  orderTotal,
} from "./estimate.ts";
import { buildFuturesRequest, buildRequest } from "./request.ts";

const PLACED_MS = 1_000;

/** The fields that hold numbers. */
interface Texts {
  price: string;
  trigger: string;
  profit: string;
  /** The distance in percent and the activation price of a trailing stop. */
  callbackRate: string;
  activation: string;
  amount: string;
  /** Empty unless the user typed the total after the amount. The amount then follows from the total. */
  total: string;
  /** The visible amount of an iceberg order. */
  displayQty: string;
  /** The take-profit and stop-loss prices of a bracket. */
  tpPrice: string;
  slPrice: string;
}

export type FieldName = keyof Texts;

interface Form extends Texts {
  side: Side;
  kind: Kind;
  inQuote: boolean;
  postOnly: boolean;
  /** Futures only: the order may only reduce the position. */
  reduceOnly: boolean;
  /** The same for stops, where it is the default: a forgotten stop must not open a position. */
  stopReduceOnly: boolean;
  workingType: WorkingType;
  timeInForce: TimeInForce;
}

const EMPTY_FORM: Form = {
  side: "BUY",
  kind: "limit",
  price: "",
  trigger: "",
  profit: "",
  callbackRate: "",
  activation: "",
  amount: "",
  total: "",
  displayQty: "",
  tpPrice: "",
  slPrice: "",
  inQuote: false,
  postOnly: false,
  reduceOnly: false,
  stopReduceOnly: true,
  workingType: "CONTRACT_PRICE",
  timeInForce: "GTC",
};

class Ticket {
  state: "editing" | "warned" | "sent" | "placed" = "editing";
  /** Why the exchange rejected the order that is still in the form. */
  rejection: Rejection | null = null;

  private typed = EMPTY_FORM;
  /** The market and the user that the input belongs to. */
  private owner: { name: string | null; user: string | null } = { name: null, user: null };
  // Generated when the form changes, not when the button is pressed, so a double click places one order.
  private ids = { order: randomId(), nonce: randomId() };

  /** Checks the owner on every read, so that not even one frame pairs old input with a new market. A login keeps it. */
  get form(): Form {
    const { name, user } = this.owner;
    this.owner = { name: market.instrument?.name ?? null, user: account.user };
    if ((name !== null && name !== this.owner.name) || (user !== null && user !== this.owner.user)) {
      this.typed = { ...EMPTY_FORM, side: this.typed.side, kind: this.typed.kind };
      this.resetIds();
    }
    return this.typed;
  }

  set(changes: Partial<Form>): void {
    const dropsTotal = "amount" in changes || "kind" in changes;
    this.typed = { ...this.form, ...(dropsTotal && { total: "" }), ...changes };
    const context = this.context();
    if (context && ("total" in changes || this.typed.total !== "")) {
      const amount = amountForTotal(parseInput(this.typed.total)?.value ?? 0n, this.draft(), context);
      this.typed.amount = amount > 0n ? formatFixed(amount, context.instrument.amountDecimals, false) : "";
    }
    if (this.state !== "sent") {
      this.resetIds();
    }
    markChanged("ticket");
  }

  get isStop(): boolean {
    return this.form.kind === "stop" || this.form.kind === "trailing";
  }

  get isReduceOnly(): boolean {
    return !!market.instrument?.isContract && (this.isStop ? this.form.stopReduceOnly : this.form.reduceOnly);
  }

  /** The price that a stop would watch; 0 if it is not known. */
  get watchedPrice(): Decimal {
    const isMark = this.isStop && this.form.workingType === "MARK_PRICE";
    return (isMark ? market.mark?.price : (market.trades[0]?.price ?? market.ticker?.last)) ?? 0n;
  }

  /** The user's fee rates in the selected market, once they have loaded. */
  get fees() {
    if (market.instrument?.isContract) {
      return futures.spec(market.instrument)?.fees;
    }
    return account.historyState === "ready" || account.historyState === "stale" ? account.fees : undefined;
  }

  get totalText(): string {
    const context = this.context();
    const total = context ? orderTotal(this.draft(), context) : 0n;
    return (
      this.form.total || (total > 0n ? formatFixed(total, context?.instrument.priceDecimals ?? 2, false) : "")
    );
  }

  setPrice(price: Decimal, field: FieldName = "price"): void {
    const decimals = market.instrument?.priceDecimals ?? 2;
    this.set({ [field]: formatFixed(price, decimals, false) });
  }

  setAmount(amount: Decimal, field: FieldName = "amount"): void {
    const decimals = this.draft().inQuote
      ? market.instrument?.priceDecimals
      : market.instrument?.amountDecimals;
    this.set({ [field]: formatFixed(amount, Math.min(decimals ?? AMOUNT_DECIMALS, AMOUNT_DECIMALS), false) });
  }

  setPercent(percent: bigint): void {
    const context = this.context();
    if (context?.instrument.isContract) {
      const { instrument, asks, bids, last } = context;
      const { side } = this.form;
      const best = (side === "BUY" ? asks : bids)[0]?.price ?? market.mark?.price;
      const max = futures.maxAmount(
        instrument,
        side,
        this.isReduceOnly,
        expectedPrice(this.draft(), last) || best,
      );
      this.setAmount(roundDown((max * percent) / 100n, instrument.lot));
    } else if (context) {
      this.setAmount(amountForPercent(percent, this.draft(), context));
    }
  }

  /** The order kinds that the symbol currently accepts. */
  kinds(instrument: Instrument): Kind[] {
    return KINDS.filter(({ types }) => types.some((type) => instrument.orderTypes.includes(type)))
      .map(({ kind }) => kind)
      .filter((kind) => kind !== "trailing" || instrument.allowsTrailingStop || instrument.isContract);
  }

  get isPostOnly(): boolean {
    const { kind, postOnly } = this.form;
    return kind === "limit" && (postOnly || !market.instrument?.orderTypes.includes("LIMIT"));
  }

  /** The fields that apply to the current order kind, side and time in force. */
  fields(): Set<FieldName> {
    const { kind, side, timeInForce } = this.form;
    const { allowsOco, maxIcebergParts = 0n, allowsOpo } = market.instrument ?? {};
    const rests = this.isPostOnly || timeInForce === "GTC";
    const names: FieldName[] = ["amount"];
    if (kind === "trailing") {
      names.push("callbackRate", "activation");
    } else if (kind !== "market") {
      names.push("price");
    }
    if (kind === "stop") {
      names.push("trigger", ...(allowsOco ? (["profit"] as const) : []));
    }
    if (kind === "limit" && maxIcebergParts > 0n && rests) {
      names.push("displayQty");
    }
    // Spot exits activate only after a complete fill. An IOC order may fill in part, which would leave it unprotected.
    const hasSpotExits = kind === "limit" && side === "BUY" && allowsOpo && (rests || timeInForce === "FOK");
    if (market.instrument?.isContract ? !this.isStop && !this.isReduceOnly : hasSpotExits) {
      names.push("tpPrice", "slPrice");
    }
    return new Set(names);
  }

  /** Whether an applicable field holds text that is not a number. Ignoring it would place a different order. */
  get hasInvalidField(): boolean {
    return [...this.fields()].some((name) => this.form[name] !== "" && !isNumber(name, this.form[name]));
  }

  draft(): OrderDraft {
    const { form } = this;
    const fields = this.fields();
    const text = (name: FieldName) => (fields.has(name) ? form[name] : "");
    const number = (name: FieldName) => parseInput(text(name))?.value ?? null;
    const trigger = parsePriceOrPercent(text("trigger"));
    const callback = parsePriceOrPercent(text("callbackRate").replace(/[%％]?\s*$/, "%"));
    const profit = number("tpPrice");
    const stop = parsePriceOrPercent(text("slPrice"));
    const hasBracket = profit !== null || stop.price !== null || stop.fraction !== null;
    const postOnly = this.isPostOnly;
    return {
      side: form.side,
      kind: form.kind === "trailing" ? "stop" : form.kind,
      price: number("price"),
      trigger: trigger.price,
      trail: trigger.fraction ?? callback.fraction,
      activation: number("activation"),
      profit: number("profit"),
      bracket: hasBracket ? { profit, stop: stop.price, trail: stop.fraction } : null,
      amount: number("amount"),
      displayQty: number("displayQty"),
      inQuote: form.kind === "market" && form.inQuote,
      timeInForce: this.isStop || postOnly ? "GTC" : form.timeInForce,
      postOnly,
    };
  }

  estimate(): Estimate | null {
    const context = this.context();
    return context && estimateOrder(this.draft(), context);
  }

  async send(): Promise<void> {
    const estimate = this.estimate();
    const context = this.context();
    if (!estimate || !context || this.state === "sent" || this.state === "placed") {
      return;
    }
    if (estimate.warning && this.state !== "warned") {
      this.state = "warned";
      markChanged("ticket");
      return;
    }
    this.state = "sent";
    this.rejection = null;
    markChanged("ticket");
    const { ids, isReduceOnly: reduceOnly } = this;
    const { side, workingType } = this.form;
    const positionSide = futures.findPosition(context.instrument, side, reduceOnly)?.side ?? "BOTH";
    const draft = this.draft();
    const placeFutures = (order: Parameters) =>
      draft.bracket ? placeWithExits(order, draft.bracket, ids) : placeOrder(order, ids);
    const outcome = await (context.instrument.isContract
      ? placeFutures(buildFuturesRequest(draft, context, { reduceOnly, positionSide, workingType }))
      : account.place(buildRequest(draft, context), ids));
    if (this.ids !== ids) {
      return; // the form now belongs to another market or user
    }
    if ("rejection" in outcome && outcome.rejection) {
      this.resetIds(); // the old nonce would replay the rejection
      this.rejection = outcome.rejection;
    } else {
      this.state = "placed";
      window.setTimeout(() => {
        if (this.ids === ids) {
          this.resetIds();
          markChanged("ticket");
        }
      }, PLACED_MS);
    }
    markChanged("ticket");
  }

  private resetIds(): void {
    this.state = "editing";
    this.rejection = null;
    this.ids = { order: randomId(), nonce: randomId() };
  }

  private context() {
    const { instrument, book } = market;
    if (!instrument) {
      return null;
    }
    const free = (asset: string) => account.balances.get(asset)?.free ?? 0n;
    return {
      // A reduce-only order has no minimum notional.
      instrument: this.isReduceOnly ? { ...instrument, minNotional: 0n } : instrument,
      bids: book.bids,
      asks: book.asks,
      last: this.watchedPrice,
      fees: this.fees ?? { taker: 0n, maker: 0n },
      free:
        account.wasLive && !instrument.isContract
          ? { base: free(instrument.base), quote: free(instrument.quote) }
          : null,
    };
  }
}

/** A spot trigger may also be a trailing distance in percent. */
export function isNumber(name: string, text: string): boolean {
  const { price, fraction } = parsePriceOrPercent(text);
  const isSpotTrigger = (name === "trigger" || name === "slPrice") && !market.instrument?.isContract;
  return price !== null || (fraction !== null && (isSpotTrigger || name === "callbackRate"));
}

export const ticket = new Ticket();
