// The large fields of the ticket: trigger, price and amount.
import { account } from "../account/account.ts";
import { useChanges } from "../common/changes.ts";
import { type Decimal, readTyped, show, write } from "../common/decimal.ts";
import { say } from "../common/i18n.ts";
import type { Instrument } from "../market/instrument.ts";
import { market } from "../market/market.ts";
import type { Kind } from "./draft.ts";
import { middleOf } from "./estimate.ts";
import { type FieldName, isNumber, ticket } from "./ticket.ts";
import type { Problem } from "./validation.ts";

interface Props {
  instrument: Instrument | null;
  kind: Kind;
}

export function Fields({ instrument, kind }: Props) {
  useChanges("book");
  const { form } = ticket;
  const plan = ticket.plan();
  const inQuote = ticket.wish().inQuote;
  // A market order has no price of its own: the field shows what it would get now.
  const about = plan && plan.filled > 0n ? show(plan.average, instrument?.priceDecimals ?? 2) : "";
  const quick = (price: Decimal | undefined | null) => {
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
          title={say("trigger")}
          text={form.trigger}
          hint={instrument?.trails ? say("triggerHint") : ""}
          problem={plan?.triggerProblem ?? null}
          onText={(trigger) => ticket.set({ trigger })}
        >
          <span class="unit">{instrument?.quote}</span>
        </Field>
      )}
      <Field
        id="price"
        title={say("price")}
        text={isMarket ? about : form.price}
        isFixed={isMarket}
        hint={kind === "stop" ? say("market") : ""}
        problem={plan?.priceProblem ?? null}
        onText={(price) => ticket.set({ price })}
      >
        <span class="unit">{instrument?.quote}</span>
      </Field>
      <div class={isMarket ? "chips away" : "chips"} hidden={kind === "stop"}>
        <button type="button" onClick={() => quick(market.book.bids[0]?.price)}>
          {say("bestBid")}
        </button>
        <button type="button" onClick={() => quick(middleOf(market.book.bids, market.book.asks))}>
          {say("middle")}
        </button>
        <button type="button" onClick={() => quick(market.book.asks[0]?.price)}>
          {say("bestAsk")}
        </button>
      </div>
      <Field
        id="amount"
        title={say("amount")}
        text={form.amount}
        problem={plan?.amountProblem ?? null}
        onText={(amount) => ticket.set({ amount })}
      >
        {isMarket && instrument?.quoteAmounts ? (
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
        {[10n, 25n, 50n, 75n, 100n].map((part) => (
          <button
            type="button"
            key={String(part)}
            disabled={!account.user}
            onClick={() => ticket.setShare(part)}
          >
            {part === 100n ? say("max") : `${part}%`}
          </button>
        ))}
      </div>
    </>
  );
}

interface FieldProps {
  id: FieldName;
  title: string;
  text: string;
  isFixed?: boolean;
  /** What an empty field means. */
  hint?: string;
  problem: Problem | null;
  onText: (text: string) => void;
  children: preact.ComponentChildren;
}

function Field({ id, title, text, isFixed = false, hint, problem, onText, children }: FieldProps) {
  const typed = isFixed ? null : readTyped(text);
  let note = "";
  if (text !== "" && !isFixed && !isNumber(id, text)) {
    note = say("notANumber");
  } else if (problem) {
    note = `${say(problem.word)} ${problem.value === undefined ? "" : write(problem.value)}`;
  } else if (typed?.unclear) {
    note = `${say("readAs")} ${write(typed.value)}`;
  }
  const isWrong = note !== "" && !(typed?.unclear && !problem);
  return (
    <div class={note ? "field-box noted" : "field-box"}>
      <div class={isWrong ? "field wrong" : "field"}>
        <label for={id}>{title}</label>
        <input
          id={id}
          type="text"
          inputmode="decimal"
          spellcheck={false}
          value={text}
          placeholder={hint}
          disabled={isFixed}
          aria-invalid={isWrong}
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
