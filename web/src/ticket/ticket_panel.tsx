import type { TargetedKeyboardEvent } from "preact";
import { account } from "../account/account.ts";
import { useChanges } from "../common/changes.ts";
import { formatFixed, parseInput } from "../common/decimal.ts";
import { type TextKey, t } from "../common/i18n.ts";
import type { Instrument } from "../market/instrument.ts";
import { market } from "../market/market.ts";
import type { Kind } from "./draft.ts";
import type { Estimate } from "./estimate.ts";
import { FuturesOptions, FuturesPreview, Wallet } from "./futures_ticket.tsx";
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
    <section id="ticket" data-side={form.side} aria-label={t("order")}>
      <div class="sides">
        {(["BUY", "SELL"] as const).map((side) => (
          <button
            type="button"
            key={side}
            aria-pressed={form.side === side}
            onClick={() => ticket.set({ side })}
          >
            {t(side === "BUY" ? "buy" : "sell")}
          </button>
        ))}
      </div>
      <form autocomplete="off" onSubmit={(event) => event.preventDefault()} onKeyDown={onFieldKeyDown}>
        <div class="kinds">
          {kinds.map((item) => (
            <button
              type="button"
              key={item}
              aria-pressed={item === kind}
              onClick={() => ticket.set({ kind: item })}
            >
              {t(item)}
            </button>
          ))}
        </div>
        <Fields instrument={instrument} kind={kind} />
        {instrument?.isContract ? (
          <>
            <FuturesOptions instrument={instrument} kind={kind} />
            <FuturesPreview instrument={instrument} />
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
          <kbd>B</kbd> <kbd>S</kbd> {t("keySides")}
        </span>
        <span>
          <kbd>↑</kbd> <kbd>↓</kbd> {t("keyTicks")}
        </span>
        <button type="button" onClick={onHelp}>
          <kbd>?</kbd> {t("keyAll")}
        </button>
      </div>
    </section>
  );
}

/** Enter moves to the next field, the arrow keys step the number, and Escape leaves the field. */
function onFieldKeyDown(event: TargetedKeyboardEvent<HTMLFormElement>): void {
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
    // Read the form state: after a quick second key press, the DOM still holds the old value.
    const id = field.id as FieldName;
    const typed = ticket.form[id] === "" ? 0n : parseInput(ticket.form[id])?.value;
    if (typed === undefined) {
      return; // a percentage, or not a number
    }
    const isAmount = id === "amount" || id === "displayQty";
    const isPrice = !isAmount || ticket.draft().inQuote;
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
  const estimate = ticket.estimate();
  const isWarned = ticket.state === "warned" && estimate?.warning;
  const { text, isReady } = account.user
    ? buttonState(instrument, estimate, kind)
    : { text: t("logInToTrade"), isReady: true };
  return (
    <div class="send">
      {isWarned && estimate.warning && (
        <p role="alert">
          {t(estimate.warning.textKey)}
          {estimate.warning.textKey === "warnPrice" && ` ${estimate.warning.percent} %`}
          {estimate.warning.loss > 0n &&
            ` (${formatFixed(estimate.warning.loss, instrument?.priceDecimals ?? 2)} ${instrument?.quote})`}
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
        {isWarned ? t("placeAnyway") : text}
      </button>
    </div>
  );
}

function buttonState(
  instrument: Instrument | null,
  estimate: Estimate | null,
  kind: Kind,
): { text: string; isReady: boolean } {
  const draft = ticket.draft();
  const blocked = (textKey: TextKey) => ({ text: t(textKey), isReady: false });
  if (!instrument || !estimate || !market.isLive) {
    return blocked("waitingForPrices");
  }
  if (ticket.state === "sent") {
    return blocked("submitting");
  }
  if (ticket.state === "placed") {
    return blocked("placed");
  }
  if (instrument.status !== "TRADING") {
    return blocked("notTrading");
  }
  if (kind === "limit" && !draft.price) {
    return blocked("enterPrice");
  }
  if (kind === "stop" && !draft.trigger && !draft.trail) {
    return blocked("enterTrigger");
  }
  if (!draft.amount) {
    return blocked("enterAmount");
  }
  const decimals = draft.inQuote ? instrument.priceDecimals : instrument.amountDecimals;
  const unit = draft.inQuote ? instrument.quote : instrument.base;
  const summary = `${t(draft.side === "BUY" ? "buy" : "sell")} ${formatFixed(draft.amount, decimals)} ${unit}`;
  const price = draft.trigger ?? draft.price;
  const text = price ? `${summary} @ ${formatFixed(price, instrument.priceDecimals)}` : summary;
  const errors = [
    estimate.triggerError,
    estimate.profitError,
    estimate.priceError,
    estimate.amountError,
    estimate.displayQtyError,
    estimate.exits?.profitError,
    estimate.exits?.stopError,
  ];
  return { text, isReady: !errors.some(Boolean) && !estimate.insufficientBalance && !ticket.hasInvalidField };
}
