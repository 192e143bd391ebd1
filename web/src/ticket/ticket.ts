// The state of the order ticket. Market updates never change the user's input.
import { account } from "../account/account.ts";
import { futures } from "../account/futures.ts";
import type { Side } from "../account/order.ts";
import { markChanged } from "../common/changes.ts";
import { type Decimal, formatFixed, parseInput, parsePriceOrPercent, roundDown } from "../common/decimal.ts";
import { randomId } from "../common/sign.ts";
import type { Instrument } from "../market/instrument.ts";
import { market } from "../market/market.ts";
import { KINDS, type Kind, type OrderDraft, type TimeInForce } from "./draft.ts";
import { amountForPercent, type Estimate, estimateOrder } from "./estimate.ts";
import { buildRequest } from "./request.ts";

const PLACED_MS = 1_000;

/** The fields that hold numbers. */
interface Texts {
  price: string;
  trigger: string;
  profit: string;
  amount: string;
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
  timeInForce: TimeInForce;
}

class Ticket {
  form: Form = {
    side: "BUY",
    kind: "limit",
    price: "",
    trigger: "",
    profit: "",
    amount: "",
    displayQty: "",
    tpPrice: "",
    slPrice: "",
    inQuote: false,
    postOnly: false,
    reduceOnly: false,
    timeInForce: "GTC",
  };
  state: "editing" | "warned" | "sent" | "placed" = "editing";

  // Generated when the form changes, not when the button is pressed, so a double click places one order.
  private ids = { order: randomId(), nonce: randomId() };

  set(changes: Partial<Form>): void {
    this.form = { ...this.form, ...changes };
    if (this.state !== "sent") {
      this.resetIds();
    }
    markChanged("ticket");
  }

  setPrice(price: Decimal, field: FieldName = "price"): void {
    const decimals = market.instrument?.priceDecimals ?? 2;
    this.set({ [field]: formatFixed(price, decimals, false) });
  }

  setAmount(amount: Decimal, field: FieldName = "amount"): void {
    const decimals = this.draft().inQuote
      ? market.instrument?.priceDecimals
      : market.instrument?.amountDecimals;
    this.set({ [field]: formatFixed(amount, decimals ?? 8, false) });
  }

  setPercent(percent: bigint): void {
    const context = this.context();
    if (context?.instrument.isContract) {
      const { instrument } = context;
      const { side, price } = this.draft();
      const max = futures.maxAmount(
        instrument,
        side,
        this.form.reduceOnly ? 0n : (price ?? market.mark?.price ?? 0n),
      );
      this.setAmount(roundDown((max * percent) / 100n, instrument.lot));
    } else if (context) {
      this.setAmount(amountForPercent(percent, this.draft(), context));
    }
  }

  /** The order kinds that the symbol currently accepts. */
  kinds(instrument: Instrument): Kind[] {
    return KINDS.filter(({ types }) => types.some((type) => instrument.orderTypes.includes(type))).map(
      ({ kind }) => kind,
    );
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
    if (kind !== "market") {
      names.push("price");
    }
    if (kind === "stop") {
      names.push("trigger", ...(allowsOco ? (["profit"] as const) : []));
    }
    if (kind === "limit" && maxIcebergParts > 0n && rests) {
      names.push("displayQty");
    }
    // The exits activate only after a complete fill. An IOC order may fill in part, which would leave it unprotected.
    if (kind === "limit" && side === "BUY" && allowsOpo && (rests || timeInForce === "FOK")) {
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
    const profit = number("tpPrice");
    const stop = parsePriceOrPercent(text("slPrice"));
    const hasBracket = profit !== null || stop.price !== null || stop.fraction !== null;
    const postOnly = this.isPostOnly;
    return {
      side: form.side,
      kind: form.kind,
      price: number("price"),
      trigger: trigger.price,
      trail: trigger.fraction,
      profit: number("profit"),
      bracket: hasBracket ? { profit, stop: stop.price, trail: stop.fraction } : null,
      amount: number("amount"),
      displayQty: number("displayQty"),
      inQuote: form.kind === "market" && form.inQuote,
      timeInForce: form.kind === "stop" || postOnly ? "GTC" : form.timeInForce,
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
    markChanged("ticket");
    const request = buildRequest(this.draft(), context);
    const { isContract, symbol } = context.instrument;
    const outcome = await (isContract
      ? futures.place({ ...request, symbol, reduceOnly: this.form.reduceOnly }, this.ids)
      : account.place(request, this.ids));
    if ("rejection" in outcome) {
      this.resetIds(); // the old nonce would replay the rejection
    } else {
      const { ids } = this;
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
    this.ids = { order: randomId(), nonce: randomId() };
  }

  private context() {
    const { instrument, book } = market;
    if (!instrument) {
      return null;
    }
    const free = (asset: string) => account.balances.get(asset)?.free ?? 0n;
    return {
      instrument,
      bids: book.bids,
      asks: book.asks,
      last: market.trades[0]?.price ?? market.ticker?.last ?? 0n,
      fees: instrument.isContract ? futures.fees : account.fees,
      free:
        account.user && !instrument.isContract
          ? { base: free(instrument.base), quote: free(instrument.quote) }
          : null,
    };
  }
}

/** A trigger may also be a trailing distance in percent. */
export function isNumber(name: FieldName, text: string): boolean {
  const { price, fraction } = parsePriceOrPercent(text);
  return price !== null || (fraction !== null && (name === "trigger" || name === "slPrice"));
}

export const ticket = new Ticket();
