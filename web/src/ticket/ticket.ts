// The order that the user is writing. The market never changes what was typed.
import { account } from "../account/account.ts";
import { contracts } from "../account/futures.ts";
import type { Side } from "../account/order.ts";
import { change } from "../common/changes.ts";
import { type Decimal, readDistance, readTyped, roundDown, show } from "../common/decimal.ts";
import { freshId } from "../common/sign.ts";
import type { Instrument } from "../market/instrument.ts";
import { market } from "../market/market.ts";
import { KINDS, type Kind, type TimeInForce, type Wish } from "./draft.ts";
import { type Plan, planOf, shareOf } from "./estimate.ts";
import { requestOf } from "./request.ts";

const PLACED_MS = 1_000;

/** The fields that hold numbers. */
interface Texts {
  price: string;
  trigger: string;
  profit: string;
  amount: string;
  /** Of an iceberg. */
  shown: string;
  /** A purchase is sold again here, or there. */
  sellAt: string;
  stopAt: string;
}

export type FieldName = keyof Texts;

interface Form extends Texts {
  side: Side;
  kind: Kind;
  inQuote: boolean;
  postOnly: boolean;
  /** In a contract: the order may only make the position smaller. */
  reduces: boolean;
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
    shown: "",
    sellAt: "",
    stopAt: "",
    inQuote: false,
    postOnly: false,
    reduces: false,
    timeInForce: "GTC",
  };
  state: "writing" | "warned" | "sent" | "placed" = "writing";

  // Made when the form changes, not when the button is pressed: a double click is the same order.
  private ids = { order: freshId(), nonce: freshId() };

  set(changes: Partial<Form>): void {
    this.form = { ...this.form, ...changes };
    if (this.state !== "sent") {
      this.renew();
    }
    change("ticket");
  }

  setPrice(price: Decimal, field: FieldName = "price"): void {
    const decimals = market.instrument?.priceDecimals ?? 2;
    this.set({ [field]: show(price, decimals, false) });
  }

  setAmount(amount: Decimal, field: FieldName = "amount"): void {
    const decimals = this.wish().inQuote
      ? market.instrument?.priceDecimals
      : market.instrument?.amountDecimals;
    this.set({ [field]: show(amount, decimals ?? 8, false) });
  }

  setShare(hundredths: bigint): void {
    const around = this.surroundings();
    if (around?.instrument.isContract) {
      const { instrument } = around;
      const { side, price } = this.wish();
      const most = contracts.largest(
        instrument,
        side,
        this.form.reduces ? 0n : (price ?? market.mark?.price ?? 0n),
      );
      this.setAmount(roundDown((most * hundredths) / 100n, instrument.lot));
    } else if (around) {
      this.setAmount(shareOf(hundredths, this.wish(), around));
    }
  }

  /** The kinds of orders that the symbol takes now. */
  kinds(instrument: Instrument): Kind[] {
    return KINDS.filter(({ types }) => types.some((type) => instrument.orderTypes.includes(type))).map(
      ({ kind }) => kind,
    );
  }

  get isPostOnly(): boolean {
    const { kind, postOnly } = this.form;
    return kind === "limit" && (postOnly || !market.instrument?.orderTypes.includes("LIMIT"));
  }

  /** The fields that count for what is ordered now. */
  fields(): Set<FieldName> {
    const { kind, side, timeInForce } = this.form;
    const { pairs, parts = 0n, protects } = market.instrument ?? {};
    const rests = this.isPostOnly || timeInForce === "GTC";
    const names: FieldName[] = ["amount"];
    if (kind !== "market") {
      names.push("price");
    }
    if (kind === "stop") {
      names.push("trigger", ...(pairs ? (["profit"] as const) : []));
    }
    if (kind === "limit" && parts > 0n && rests) {
      names.push("shown");
    }
    // The sale begins when all is bought. "At once or not" may buy a part, and nothing would protect it.
    if (kind === "limit" && side === "BUY" && protects && (rests || timeInForce === "FOK")) {
      names.push("sellAt", "stopAt");
    }
    return new Set(names);
  }

  /** Whether the text of a field that counts is not a number: without it, this would be another order. */
  get isUnreadable(): boolean {
    return [...this.fields()].some((name) => this.form[name] !== "" && !isNumber(name, this.form[name]));
  }

  wish(): Wish {
    const { form } = this;
    const fields = this.fields();
    const text = (name: FieldName) => (fields.has(name) ? form[name] : "");
    const number = (name: FieldName) => readTyped(text(name))?.value ?? null;
    const trigger = readDistance(text("trigger"));
    const profit = number("sellAt");
    const stop = readDistance(text("stopAt"));
    const isProtected = profit !== null || stop.price !== null || stop.part !== null;
    const postOnly = this.isPostOnly;
    return {
      side: form.side,
      kind: form.kind,
      price: number("price"),
      trigger: trigger.price,
      trail: trigger.part,
      profit: number("profit"),
      protection: isProtected ? { profit, stop: stop.price, trail: stop.part } : null,
      amount: number("amount"),
      shown: number("shown"),
      inQuote: form.kind === "market" && form.inQuote,
      timeInForce: form.kind === "stop" || postOnly ? "GTC" : form.timeInForce,
      postOnly,
    };
  }

  plan(): Plan | null {
    const around = this.surroundings();
    return around && planOf(this.wish(), around);
  }

  async send(): Promise<void> {
    const plan = this.plan();
    const around = this.surroundings();
    if (!plan || !around || this.state === "sent" || this.state === "placed") {
      return;
    }
    if (plan.warning && this.state !== "warned") {
      this.state = "warned";
      change("ticket");
      return;
    }
    this.state = "sent";
    change("ticket");
    const request = requestOf(this.wish(), around);
    const { isContract, symbol } = around.instrument;
    const outcome = await (isContract
      ? contracts.place({ ...request, symbol, reduceOnly: this.form.reduces }, this.ids)
      : account.place(request, this.ids));
    if ("refusal" in outcome) {
      this.renew(); // the old nonce would repeat the refusal
    } else {
      const { ids } = this;
      this.state = "placed";
      window.setTimeout(() => {
        if (this.ids === ids) {
          this.renew();
          change("ticket");
        }
      }, PLACED_MS);
    }
    change("ticket");
  }

  private renew(): void {
    this.state = "writing";
    this.ids = { order: freshId(), nonce: freshId() };
  }

  private surroundings() {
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
      fees: instrument.isContract ? contracts.fees : account.fees,
      free:
        account.user && !instrument.isContract
          ? { base: free(instrument.base), quote: free(instrument.quote) }
          : null,
    };
  }
}

/** A trigger may also be a distance, in percent. */
export function isNumber(name: FieldName, text: string): boolean {
  const { price, part } = readDistance(text);
  return price !== null || (part !== null && (name === "trigger" || name === "stopAt"));
}

export const ticket = new Ticket();
