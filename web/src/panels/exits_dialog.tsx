// Sets, changes and removes the take profit and the stop loss of a position.
import { useState } from "preact/hooks";
import type { WorkingType } from "../account/futures_rows.ts";
import { pnlAt } from "../account/margin.ts";
import { type ExitKind, findExits, reducingStops, setExit } from "../account/position_exits.ts";
import { tTrade } from "../account/trade_texts.ts";
import { formatExact, parseInput } from "../common/decimal.ts";
import { t } from "../common/i18n.ts";
import { market } from "../market/market.ts";
import { WorkingTypeSelect } from "../ticket/futures_ticket.tsx";
import { Field } from "../ticket/ticket_fields.tsx";
import { directionError, tickError } from "../ticket/validation.ts";
import { Signed } from "./order_cells.tsx";
import { Figure, PositionDialog, type PositionProps } from "./position_dialog.tsx";

/** An exit follows the exchange until the user edits it, so confirming never undoes another client's change. */
function useExit(kind: ExitKind, { position, instrument }: PositionProps) {
  const [edited, edit] = useState<{ text: string; workingType: WorkingType } | null>(null);
  const [order] = findExits(position, kind);
  const { text, workingType } = edited ?? {
    text: order ? formatExact(order.trigger) : "",
    workingType: order?.workingType ?? "MARK_PRICE",
  };
  const trigger = parseInput(text)?.value ?? null;
  // The page knows only the selected market's last price. The exchange checks the others.
  const last = instrument.name === market.instrument?.name ? market.trades[0]?.price : undefined;
  const watched = workingType === "MARK_PRICE" ? position.mark : last;
  const isAbove = position.amount > 0n === (kind === "takeProfit");
  const error =
    trigger === null
      ? null
      : (directionError(trigger, true, 0n) ??
        tickError(trigger, instrument) ??
        (watched ? directionError(trigger, isAbove, watched) : null));
  const isValid = !edited || text === "" || (trigger !== null && !error);
  const save = async () => (edited ? setExit(position, kind, trigger, workingType) : undefined);
  return { kind, text, workingType, trigger, error, isValid, edit, save };
}

export function ExitsDialog(props: PositionProps) {
  const { position, instrument } = props;
  const profit = useExit("takeProfit", props);
  const loss = useExit("stopLoss", props);
  const { liquidation } = position;
  const isTooFar =
    loss.trigger !== null &&
    liquidation > 0n &&
    pnlAt(position, loss.trigger) <= pnlAt(position, liquidation);
  const shown = [profit, loss].map(({ kind }) => findExits(position, kind)[0]);
  const others = reducingStops(position).filter((order) => !shown.includes(order)).length;
  // The stop loss goes first, because it matters more.
  const save = async () => (await loss.save()) ?? (await profit.save());
  return (
    <PositionDialog {...props} title={tTrade("tpSl")} isValid={profit.isValid && loss.isValid} action={save}>
      {[profit, loss].map(({ kind, text, workingType, trigger, error, edit }) => (
        <div class="exit" key={kind}>
          <Field
            id={kind}
            title={t(kind)}
            text={text}
            error={error}
            onText={(typed) => edit({ text: typed, workingType })}
          >
            {null}
          </Field>
          <WorkingTypeSelect
            id={`${kind}-type`}
            value={workingType}
            onChange={(chosen) => edit({ text, workingType: chosen })}
          />
          <Figure title={tTrade("estimatedPnl")}>
            {trigger && !error ? <Signed value={pnlAt(position, trigger)} unit={instrument.quote} /> : "–"}
          </Figure>
        </div>
      ))}
      {isTooFar && <p class="warn">{tTrade("beyondLiquidation")}</p>}
      {others > 0 && (
        <p>
          {tTrade("otherStops")} {others}
        </p>
      )}
      <p class="soft">{tTrade("exitsHelp")}</p>
    </PositionDialog>
  );
}
