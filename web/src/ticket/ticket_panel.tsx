import type { TargetedKeyboardEvent } from "preact";
import { account } from "../account/account.ts";
import { useChanges } from "../common/changes.ts";
import { readTyped, show } from "../common/decimal.ts";
import { say, type Word } from "../common/i18n.ts";
import type { Instrument } from "../market/instrument.ts";
import { market } from "../market/market.ts";
import type { Kind } from "./draft.ts";
import type { Plan } from "./estimate.ts";
import { ContractOptions, ContractPreview, Wallet } from "./futures_ticket.tsx";
import { type FieldName, ticket } from "./ticket.ts";
import { Fields } from "./ticket_fields.tsx";
import { Options } from "./ticket_options.tsx";
import { Preview } from "./ticket_preview.tsx";
import { Balances, Receipts } from "./ticket_receipts.tsx";

interface Props {
  onLogin: () => void;
  onHelp: () => void;
}

export function TicketPanel({ onLogin, onHelp }: Props) {
  useChanges("ticket", "market", "settings", "account", "connection");
  const { instrument } = market;
  const { form } = ticket;
  const kinds = instrument ? ticket.kinds(instrument) : [];
  const kind = kinds.includes(form.kind) ? form.kind : (kinds[0] ?? "limit");
  if (kind !== form.kind && kinds.length > 0) {
    ticket.set({ kind });
  }
  return (
    <section id="ticket" data-side={form.side} aria-label={say("order")}>
      <div class="sides">
        {(["BUY", "SELL"] as const).map((side) => (
          <button
            type="button"
            key={side}
            aria-pressed={form.side === side}
            onClick={() => ticket.set({ side })}
          >
            {say(side === "BUY" ? "buy" : "sell")}
          </button>
        ))}
      </div>
      <form autocomplete="off" onSubmit={(event) => event.preventDefault()} onKeyDown={walk}>
        <div class="kinds">
          {kinds.map((one) => (
            <button
              type="button"
              key={one}
              aria-pressed={one === kind}
              onClick={() => ticket.set({ kind: one })}
            >
              {say(one)}
            </button>
          ))}
        </div>
        <Fields instrument={instrument} kind={kind} />
        {instrument?.isContract ? (
          <>
            <ContractOptions instrument={instrument} kind={kind} />
            <ContractPreview instrument={instrument} />
          </>
        ) : (
          <>
            <Options instrument={instrument} kind={kind} />
            <Preview instrument={instrument} kind={kind} />
          </>
        )}
        <SendButton instrument={instrument} kind={kind} onLogin={onLogin} />
      </form>
      <Receipts instrument={instrument} />
      {instrument?.isContract ? <Wallet instrument={instrument} /> : <Balances instrument={instrument} />}
      <div class="keys">
        <span>
          <kbd>B</kbd> <kbd>S</kbd> {say("keySides")}
        </span>
        <span>
          <kbd>↑</kbd> <kbd>↓</kbd> {say("keyTicks")}
        </span>
        <button type="button" onClick={onHelp}>
          <kbd>?</kbd> {say("keyAll")}
        </button>
      </div>
    </section>
  );
}

/** Enter goes to the next field; the arrows change the number; Escape leaves the field. */
function walk(event: TargetedKeyboardEvent<HTMLFormElement>): void {
  const field = event.target as HTMLElement;
  if (!(field instanceof HTMLInputElement) || field.type !== "text" || event.isComposing) {
    return;
  }
  if (event.key === "Enter") {
    event.preventDefault();
    const next = { trigger: "price", price: "amount" }[field.id] ?? "send";
    document.getElementById(next)?.focus();
  } else if (event.key === "Escape") {
    field.blur();
  } else if (event.key === "ArrowUp" || event.key === "ArrowDown") {
    event.preventDefault();
    const { instrument } = market;
    // Not the field's text, which a quick second press would find unchanged.
    const id = field.id as FieldName;
    const typed = ticket.form[id] === "" ? 0n : readTyped(ticket.form[id])?.value;
    if (typed === undefined) {
      return; // a distance in percent, or no number
    }
    const isAmount = id === "amount" || id === "shown";
    const isPrice = !isAmount || ticket.wish().inQuote;
    const step = (isPrice ? instrument?.tick : instrument?.lot) ?? 1n;
    const changed = typed + step * (event.shiftKey ? 100n : 1n) * (event.key === "ArrowUp" ? 1n : -1n);
    const value = changed > 0n ? changed : 0n;
    if (isAmount) {
      ticket.setAmount(value, id);
    } else {
      ticket.setPrice(value, id);
    }
  }
}

interface ButtonProps {
  instrument: Instrument | null;
  kind: Kind;
  onLogin: () => void;
}

function SendButton(props: ButtonProps) {
  useChanges("book");
  const { instrument, kind, onLogin } = props;
  const plan = ticket.plan();
  const isWarned = ticket.state === "warned" && plan?.warning;
  const { text, isReady } = account.user
    ? buttonOf(instrument, plan, kind)
    : { text: say("logInToTrade"), isReady: true };
  return (
    <div class="send">
      {isWarned && plan.warning && (
        <p role="alert">
          {say(plan.warning.word)}
          {plan.warning.word === "warnPrice" && ` ${plan.warning.percent} %`}
          {plan.warning.loss > 0n &&
            ` (${show(plan.warning.loss, instrument?.priceDecimals ?? 2)} ${instrument?.quote})`}
        </p>
      )}
      <button
        type="button"
        id="send"
        aria-disabled={!isReady}
        onClick={() => {
          if (!account.user) {
            onLogin();
          } else if (isReady) {
            void ticket.send();
          }
        }}
      >
        {isWarned ? say("really") : text}
      </button>
    </div>
  );
}

function buttonOf(
  instrument: Instrument | null,
  plan: Plan | null,
  kind: Kind,
): { text: string; isReady: boolean } {
  const wish = ticket.wish();
  const no = (word: Word) => ({ text: say(word), isReady: false });
  if (!instrument || !plan || !market.isLive) {
    return no("waitsForPrices");
  }
  if (ticket.state === "sent") {
    return no("onItsWay");
  }
  if (ticket.state === "placed") {
    return no("placed");
  }
  if (instrument.status !== "TRADING") {
    return no("notTrading");
  }
  if (kind === "limit" && !wish.price) {
    return no("enterPrice");
  }
  if (kind === "stop" && !wish.trigger && !wish.trail) {
    return no("enterTrigger");
  }
  if (!wish.amount) {
    return no("enterAmount");
  }
  const decimals = wish.inQuote ? instrument.priceDecimals : instrument.amountDecimals;
  const unit = wish.inQuote ? instrument.quote : instrument.base;
  const what = `${say(wish.side === "BUY" ? "buy" : "sell")} ${show(wish.amount, decimals)} ${unit}`;
  const at = wish.trigger ?? wish.price;
  const text = at ? `${what} @ ${show(at, instrument.priceDecimals)}` : what;
  const problems = [
    plan.triggerProblem,
    plan.profitProblem,
    plan.priceProblem,
    plan.amountProblem,
    plan.shownProblem,
    plan.outlook?.profitProblem,
    plan.outlook?.stopProblem,
  ];
  return { text, isReady: !problems.some(Boolean) && !plan.moneyProblem && !ticket.isUnreadable };
}
