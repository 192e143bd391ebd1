// The frame of the dialogs that act on a position: its current figures, the confirm button and the outcome.
import "./position_dialog.css";
import { useRef, useState } from "preact/hooks";
import { futures } from "../account/futures.ts";
import { OUTCOME_UNKNOWN } from "../account/futures_actions.ts";
import type { PositionRisk } from "../account/futures_rows.ts";
import { abs } from "../account/margin.ts";
import type { Rejection } from "../account/session.ts";
import { explainRejection, tTrade } from "../account/trade_texts.ts";
import { Dialog } from "../common/dialogs.tsx";
import { t } from "../common/i18n.ts";
import { PanelState } from "../common/panel_state.tsx";
import type { Instrument } from "../market/instrument.ts";
import { formatters } from "../ticket/formatters.ts";

export interface PositionProps {
  position: PositionRisk;
  instrument: Instrument;
  onClose: () => void;
}

interface Props extends PositionProps {
  title: string;
  isValid: boolean;
  /** Returns nothing on success, and a text if the action ran only in part. */
  action: () => Promise<Rejection | string | undefined>;
  children: preact.ComponentChildren;
}

export function Figure({ title, children }: { title: string; children: preact.ComponentChildren }) {
  return (
    <p class="position-figure">
      <span class="soft">{title}</span> <span>{children}</span>
    </p>
  );
}

export function PositionDialog({ position, instrument, onClose, title, isValid, action, children }: Props) {
  const [outcome, setOutcome] = useState<Rejection | string | null>(null);
  const [isBusy, setBusy] = useState(false);
  // A second click can arrive before the next render.
  const isLocked = useRef(false);
  const submit = async (event: Event) => {
    event.preventDefault();
    if (!isValid || isLocked.current) {
      return;
    }
    isLocked.current = true;
    setOutcome(null);
    setBusy(true);
    const failure = await action();
    if (failure === undefined) {
      onClose();
      return;
    }
    // Only a definite rejection makes a second attempt safe.
    isLocked.current = typeof failure === "string" || failure.code === OUTCOME_UNKNOWN;
    setOutcome(failure);
    setBusy(false);
  };
  const { name, price, amount } = formatters(instrument.name);
  const isLong = position.amount > 0n;
  return (
    <Dialog title={title} onClose={onClose}>
      <form class="position-form" autocomplete="off" onSubmit={submit}>
        <div>
          <Figure title={name}>
            <span class={isLong ? "buy" : "sell"}>{t(isLong ? "long" : "short")}</span>{" "}
            {amount(abs(position.amount))} {instrument.base}
          </Figure>
          <Figure title={t("entry")}>{price(position.entryPrice)}</Figure>
          <Figure title={t("mark")}>{price(position.mark)}</Figure>
          <Figure title={tTrade("liqPrice")}>
            {position.liquidation > 0n ? price(position.liquidation) : "–"}
          </Figure>
        </div>
        <fieldset disabled={isLocked.current}>{children}</fieldset>
        {outcome && (
          <p class="warn" role="alert">
            {typeof outcome === "string" ? outcome : explainRejection(outcome)}
          </p>
        )}
        <button type="submit" disabled={!isValid || isLocked.current}>
          {isBusy ? t("submitting") : tTrade("confirm")}
        </button>
        <PanelState state={futures.state} />
      </form>
    </Dialog>
  );
}
