import type { TargetedKeyboardEvent } from "preact";
import { account } from "../account/account.ts";
import { futures } from "../account/futures.ts";
import { explainRejection, tTrade } from "../account/trade_texts.ts";
import { useChanges } from "../common/changes.ts";
import { formatFixed, parseInput } from "../common/decimal.ts";
import { type TextKey, t } from "../common/i18n.ts";
import { PanelState } from "../common/panel_state.tsx";
import type { LoadState } from "../common/resource.ts";
import type { Instrument } from "../market/instrument.ts";
import { market } from "../market/market.ts";
import { marketNotice } from "../market/notice.ts";
import type { Kind } from "./draft.ts";
import type { Estimate } from "./estimate.ts";
import { FuturesOptions, FuturesPreview, MarginSettings, Wallet } from "./futures_ticket.tsx";
import { type FieldName, ticket } from "./ticket.ts";
import { Fields } from "./ticket_fields.tsx";
import { Options } from "./ticket_options.tsx";
import { Preview } from "./ticket_preview.tsx";
import { Balances, Receipts } from "./ticket_receipts.tsx";

interface Props {
  /** `onLogin` gives a visitor play money. */
  isDemo: boolean;
  onLogin: () => void;
  onHelp: () => void;
}

export function TicketPanel({ isDemo, onLogin, onHelp }: Props) {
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
        {instrument?.isContract && <MarginSettings instrument={instrument} />}
        <div class="kinds">
          {kinds.map((item) => (
            <button
              type="button"
              key={item}
              aria-pressed={item === kind}
              onClick={() => ticket.set({ kind: item })}
            >
              {item === "trailing" ? tTrade("trailingStop") : t(item)}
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
        <SendButton instrument={instrument} kind={kind} isDemo={isDemo} onLogin={onLogin} />
      </form>
      {account.user && instrument && <PanelState state={accountState(instrument)} />}
      <Receipts instrument={instrument} />
      {instrument?.isContract ? (
        <Wallet key={account.user} instrument={instrument} />
      ) : (
        <Balances instrument={instrument} />
      )}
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

/** The state of the balances, fees and margin tiers that the preview uses. */
function accountState(instrument: Instrument): LoadState {
  if (!instrument.isContract) {
    return account.historyState;
  }
  return futures.state === "ready" ? futures.specState(instrument) : futures.state;
}

/** Enter moves to the next field, the arrow keys step the number, and Escape leaves the field. */
function onFieldKeyDown(event: TargetedKeyboardEvent<HTMLFormElement>): void {
  const field = event.target as HTMLElement;
  if (!(field instanceof HTMLInputElement) || field.type !== "text" || event.isComposing) {
    return;
  }
  if (event.key === "Enter") {
    event.preventDefault();
    const next =
      { trigger: "price", price: "amount", callbackRate: "activation", activation: "amount" }[field.id] ??
      "send";
    document.getElementById(next)?.focus();
  } else if (event.key === "Escape") {
    field.blur();
  } else if (event.key === "ArrowUp" || event.key === "ArrowDown") {
    event.preventDefault();
    const { instrument } = market;
    // Read the form state: after a quick second key press, the DOM still holds the old value.
    const id = field.id as FieldName;
    const typed = ticket.form[id] === "" ? 0n : parseInput(ticket.form[id])?.value;
    if (typed === undefined || id === "callbackRate" || id === "total") {
      return; // not a price or an amount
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
  isDemo: boolean;
  onLogin: () => void;
}

function SendButton(props: ButtonProps) {
  useChanges("book", "ticker", "trades");
  const { instrument, kind, isDemo, onLogin } = props;
  const estimate = ticket.estimate();
  const isWarned = ticket.state === "warned" && estimate?.warning;
  const { text, isReady } = account.user
    ? buttonState(instrument, estimate, kind)
    : { text: t(isDemo ? "demo" : "logInToTrade"), isReady: true };
  return (
    <div class="send">
      {ticket.rejection && <p class="rejection">{explainRejection(ticket.rejection)}</p>}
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
          } else if (buttonState(market.instrument, ticket.estimate(), ticket.form.kind).isReady) {
            void ticket.send();
          }
        }}
      >
        {isWarned ? t("placeAnyway") : text}
      </button>
    </div>
  );
}

/** Says why the exchange would reject this kind of order now, whatever its price and amount. */
function findObstacle(instrument: Instrument): string | null {
  const { side } = ticket.form;
  const notice = marketNotice();
  if (notice && (notice.blocksOrders || (notice.onlyReducing && !ticket.isReduceOnly))) {
    return notice.title;
  }
  if (instrument.isContract && !futures.isLoaded) {
    return tTrade("waitingForAccount");
  }
  // Old data must not keep the user from closing a position.
  if (ticket.isReduceOnly && futures.state === "ready" && futures.maxAmount(instrument, side, true) === 0n) {
    return tTrade(side === "SELL" ? "noLong" : "noShort");
  }
  return ticket.isStop && ticket.watchedPrice === 0n ? tTrade("noLastPrice") : null;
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
  const obstacle = findObstacle(instrument);
  if (obstacle) {
    return { text: obstacle, isReady: false };
  }
  if (kind === "trailing" && !draft.trail) {
    return { text: tTrade("enterCallbackRate"), isReady: false };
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
  if (
    instrument.isContract &&
    draft.bracket &&
    futures.findPosition(instrument)?.side === "BOTH" &&
    draft.amount <= futures.maxAmount(instrument, draft.side, true)
  ) {
    return { text: tTrade("opensNothing"), isReady: false };
  }
  const decimals = draft.inQuote ? instrument.priceDecimals : instrument.amountDecimals;
  const unit = draft.inQuote ? instrument.quote : instrument.base;
  const summary = `${t(draft.side === "BUY" ? "buy" : "sell")} ${formatFixed(draft.amount, decimals)} ${unit}`;
  const price = draft.trigger ?? draft.price;
  const text = price ? `${summary} @ ${formatFixed(price, instrument.priceDecimals)}` : summary;
  const errors = [
    estimate.triggerError,
    estimate.activationError,
    estimate.profitError,
    estimate.priceError,
    estimate.amountError,
    estimate.displayQtyError,
    estimate.exits?.profitError,
    estimate.exits?.stopError,
  ];
  return { text, isReady: !errors.some(Boolean) && !estimate.insufficientBalance && !ticket.hasInvalidField };
}
