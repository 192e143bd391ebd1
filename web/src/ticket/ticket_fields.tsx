// The large fields of the ticket: trigger, price, amount and total.
import { account } from "../account/account.ts";
import { tTrade } from "../account/trade_texts.ts";
import { useChanges } from "../common/changes.ts";
import { type Decimal, formatExact, formatFixed, parseInput } from "../common/decimal.ts";
import { t } from "../common/i18n.ts";
import type { Instrument } from "../market/instrument.ts";
import { market } from "../market/market.ts";
import type { Kind } from "./draft.ts";
import { midPrice } from "./estimate.ts";
import { isNumber, ticket } from "./ticket.ts";
import { errorText, type ValidationError } from "./validation.ts";

interface Props {
  instrument: Instrument | null;
  kind: Kind;
}

export function Fields({ instrument, kind }: Props) {
  useChanges("book", "ticker");
  const { form } = ticket;
  const estimate = ticket.estimate();
  const inQuote = ticket.draft().inQuote;
  // A market order has no price, so the field shows the estimated average fill price.
  const averagePrice =
    estimate && estimate.filled > 0n ? formatFixed(estimate.average, instrument?.priceDecimals ?? 2) : "";
  const pickPrice = (price: Decimal | undefined | null) => {
    if (instrument && price) {
      ticket.setPrice(price - (price % instrument.tick));
    }
  };
  const isMarket = kind === "market";
  return (
    <>
      {kind === "stop" && (
        <Field
          id="trigger"
          title={t("trigger")}
          text={form.trigger}
          hint={instrument?.allowsTrailingStop ? t("triggerHint") : ""}
          error={estimate?.triggerError ?? null}
          onText={(trigger) => ticket.set({ trigger })}
        >
          <span class="unit">{instrument?.quote}</span>
        </Field>
      )}
      {kind === "trailing" ? (
        <>
          <Field
            id="callbackRate"
            title={tTrade("callbackRate")}
            text={form.callbackRate}
            error={estimate?.triggerError ?? null}
            onText={(callbackRate) => ticket.set({ callbackRate })}
          >
            <span class="unit">%</span>
          </Field>
          <Field
            id="activation"
            title={tTrade("activation")}
            text={form.activation}
            hint={tTrade("activationHint")}
            error={estimate?.activationError ?? null}
            onText={(activation) => ticket.set({ activation })}
          >
            <span class="unit">{instrument?.quote}</span>
          </Field>
        </>
      ) : (
        <Field
          id="price"
          title={t("price")}
          text={isMarket ? averagePrice : form.price}
          isReadOnly={isMarket}
          hint={kind === "stop" ? t("market") : ""}
          error={estimate?.priceError ?? null}
          onText={(price) => ticket.set({ price })}
        >
          <span class="unit">{instrument?.quote}</span>
        </Field>
      )}
      <div class={isMarket ? "chips invisible" : "chips"} hidden={ticket.isStop}>
        <button type="button" onClick={() => pickPrice(market.book.bids[0]?.price)}>
          {t("bestBid")}
        </button>
        <button type="button" onClick={() => pickPrice(midPrice(market.book.bids, market.book.asks))}>
          {t("mid")}
        </button>
        <button type="button" onClick={() => pickPrice(market.book.asks[0]?.price)}>
          {t("bestAsk")}
        </button>
      </div>
      <Field
        id="amount"
        title={t("amount")}
        text={form.amount}
        error={estimate?.amountError ?? null}
        onText={(amount) => ticket.set({ amount })}
      >
        {isMarket && instrument?.allowsQuoteQty ? (
          <button
            type="button"
            class="unit switch"
            onClick={() => ticket.set({ inQuote: !form.inQuote, amount: "" })}
          >
            {inQuote ? instrument.quote : instrument.base}
          </button>
        ) : (
          <span class="unit">{instrument?.base}</span>
        )}
      </Field>
      <div class="chips">
        {[10n, 25n, 50n, 75n, 100n].map((percent) => (
          <button
            type="button"
            key={String(percent)}
            disabled={!account.user}
            onClick={() => ticket.setPercent(percent)}
          >
            {percent === 100n ? t("max") : `${percent}%`}
          </button>
        ))}
      </div>
      <Field
        id="total"
        title={tTrade("total")}
        text={ticket.totalText}
        isReadOnly={inQuote}
        error={null}
        onText={(total) => ticket.set({ total })}
      >
        <span class="unit">{instrument?.quote}</span>
      </Field>
    </>
  );
}

interface FieldProps {
  id: string;
  title: string;
  text: string;
  isReadOnly?: boolean;
  /** The placeholder, which says what an empty field means. */
  hint?: string;
  error: ValidationError | null;
  onText: (text: string) => void;
  children: preact.ComponentChildren;
}

/** A number field that shows its own validation message. */
export function Field({ id, title, text, isReadOnly = false, hint, error, onText, children }: FieldProps) {
  const typed = isReadOnly ? null : parseInput(text);
  let note = "";
  if (text !== "" && !isReadOnly && !isNumber(id, text)) {
    note = t("notANumber");
  } else if (error) {
    note = errorText(error);
  } else if (typed?.ambiguous) {
    note = `${t("readAs")} ${formatExact(typed.value)}`;
  }
  const isInvalid = note !== "" && !(typed?.ambiguous && !error);
  return (
    <div class={note ? "field-box noted" : "field-box"}>
      <div class={isInvalid ? "field invalid" : "field"}>
        <label for={id}>{title}</label>
        <input
          id={id}
          type="text"
          inputmode="decimal"
          spellcheck={false}
          value={text}
          placeholder={hint}
          disabled={isReadOnly}
          aria-invalid={isInvalid}
          aria-describedby={`${id}-note`}
          onInput={(event) => onText(event.currentTarget.value)}
        />
        {children}
      </div>
      <small id={`${id}-note`} hidden={!note}>
        {note}
      </small>
    </div>
  );
}
