// Adds margin to an isolated position, or removes some.
import { useState } from "preact/hooks";
import { futures } from "../account/futures.ts";
import { adjustMargin } from "../account/futures_actions.ts";
import { readSpec } from "../account/futures_queries.ts";
import { liquidationPrice, removableMargin } from "../account/margin.ts";
import { tTrade } from "../account/trade_texts.ts";
import {
  AMOUNT_DECIMALS,
  formatExact,
  formatFixed,
  min,
  ONE,
  parseInput,
  roundDown,
} from "../common/decimal.ts";
import { t } from "../common/i18n.ts";
import { useResource } from "../common/resource.ts";
import { Field } from "../ticket/ticket_fields.tsx";
import { Figure, PositionDialog, type PositionProps } from "./position_dialog.tsx";

export function MarginDialog(props: PositionProps) {
  const { position, instrument } = props;
  const [direction, setDirection] = useState<"addMargin" | "removeMargin">("addMargin");
  const [text, setText] = useState("");
  // The position may be in a contract that the page has never shown.
  const known = futures.spec(instrument);
  const loaded = useResource(known ? null : position.symbol, () => readSpec(position.symbol));
  const tiers = (known ?? loaded.value)?.tiers ?? [];

  const isAdding = direction === "addMargin";
  const limit = isAdding ? min(futures.wallet.free, futures.wallet.cross) : removableMargin(position);
  const max = limit > 0n ? roundDown(limit, ONE / 100n) : 0n;
  const amount = parseInput(text, AMOUNT_DECIMALS)?.value ?? 0n;
  const isValid = amount > 0n && amount <= max;
  const change = isAdding ? amount : -amount;
  const margin = position.margin ?? 0n;
  const liquidation = isValid ? liquidationPrice(position, margin + change, tiers) : 0n;
  const adjust = async () => (await adjustMargin(position, change)).rejection;
  return (
    <PositionDialog {...props} title={tTrade("adjustMargin")} isValid={isValid} action={adjust}>
      <div class="kinds">
        {(["addMargin", "removeMargin"] as const).map((item) => (
          <button
            type="button"
            key={item}
            aria-pressed={item === direction}
            onClick={() => setDirection(item)}
          >
            {tTrade(item)}
          </button>
        ))}
      </div>
      <Field
        id="margin-amount"
        title={t("amount")}
        text={text}
        error={amount > max ? { textKey: "maxIs", value: max } : null}
        onText={setText}
      >
        <span class="unit">{instrument.quote}</span>
      </Field>
      <div>
        <Figure title={t("max")}>
          <button type="button" class="switch" onClick={() => setText(formatExact(max))}>
            {formatFixed(max, 2)} {instrument.quote}
          </button>
        </Figure>
        <Figure title={t("margin")}>
          {formatFixed(margin, 2)} {isValid && `→ ${formatFixed(margin + change, 2)}`} {instrument.quote}
        </Figure>
        <Figure title={t("liquidationEstimate")}>
          {liquidation > 0n ? formatFixed(liquidation, instrument.priceDecimals) : "–"}
        </Figure>
      </div>
    </PositionDialog>
  );
}
