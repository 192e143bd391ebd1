// Closes all or a part of a position, at the market or at a limit price.
import { useState } from "preact/hooks";
import { closePosition } from "../account/futures_actions.ts";
import { toOrder } from "../account/futures_rows.ts";
import { abs, pnlAt } from "../account/margin.ts";
import { tTrade } from "../account/trade_texts.ts";
import { formatExact, formatFixed, parseInput, roundDown } from "../common/decimal.ts";
import { t } from "../common/i18n.ts";
import { Field } from "../ticket/ticket_fields.tsx";
import { lotError, tickError, type ValidationError } from "../ticket/validation.ts";
import { Signed } from "./order_cells.tsx";
import { Figure, PositionDialog, type PositionProps } from "./position_dialog.tsx";

export function CloseDialog(props: PositionProps) {
  const { position, instrument } = props;
  const { base, quote, lot, tick, amountDecimals, priceDecimals } = instrument;
  const size = abs(position.amount);
  const share = (percent: bigint) =>
    formatFixed(roundDown((size * percent) / 100n, lot), amountDecimals, false);
  const [kind, setKind] = useState<"market" | "limit">("market");
  const [amountText, setAmountText] = useState(share(100n));
  const [priceText, setPriceText] = useState(
    formatFixed(roundDown(position.mark, tick), priceDecimals, false),
  );
  const amount = parseInput(amountText)?.value ?? 0n;
  const price = kind === "market" ? null : (parseInput(priceText)?.value ?? 0n);
  const amountError: ValidationError | null =
    amount > size ? { textKey: "maxIs", value: size } : lotError(amount, instrument);
  const priceError = tickError(price, instrument);
  const isValid = amount > 0n && price !== 0n && !amountError && !priceError;
  const close = async () => {
    const result = await closePosition(position, amount, price);
    if (result.rejection) {
      return result.rejection;
    }
    const { status, filled } = toOrder(result.row);
    return status.startsWith("EXPIRED")
      ? `${tTrade("partlyClosed")} ${formatExact(filled)} ${base}`
      : undefined;
  };
  return (
    <PositionDialog {...props} title={tTrade("closePosition")} isValid={isValid} action={close}>
      <div class="kinds">
        {(["market", "limit"] as const).map((item) => (
          <button type="button" key={item} aria-pressed={item === kind} onClick={() => setKind(item)}>
            {t(item)}
          </button>
        ))}
      </div>
      <Field
        id="close-price"
        title={t("price")}
        text={price === null ? t("market") : priceText}
        isReadOnly={price === null}
        error={priceError}
        onText={setPriceText}
      >
        <span class="unit">{quote}</span>
      </Field>
      <Field
        id="close-amount"
        title={t("amount")}
        text={amountText}
        error={amountError}
        onText={setAmountText}
      >
        <span class="unit">{base}</span>
      </Field>
      <div class="chips">
        {[10n, 25n, 50n, 75n, 100n].map((percent) => (
          <button type="button" key={String(percent)} onClick={() => setAmountText(share(percent))}>
            {`${percent}%`}
          </button>
        ))}
      </div>
      <Figure title={tTrade("estimatedPnl")}>
        {isValid ? <Signed value={pnlAt(position, price ?? position.mark, amount)} unit={quote} /> : "–"}
      </Figure>
    </PositionDialog>
  );
}
