// The futures parts of the ticket: leverage and margin mode, a preview of the resulting position, and the futures
// wallet.
import { useState } from "preact/hooks";
import { account } from "../account/account.ts";
import { futures } from "../account/futures.ts";
import { setLeverage, setMarginType, transferToFutures } from "../account/futures_actions.ts";
import type { WorkingType } from "../account/futures_rows.ts";
import { abs, applyFill, liquidationPrice } from "../account/margin.ts";
import { tTrade } from "../account/trade_texts.ts";
import { useChanges } from "../common/changes.ts";
import { AMOUNT_DECIMALS, type Decimal, formatFixed, min, multiply, parseInput } from "../common/decimal.ts";
import { type TextKey, t } from "../common/i18n.ts";
import type { Instrument } from "../market/instrument.ts";
import type { Kind } from "./draft.ts";
import { expectedPrice } from "./estimate.ts";
import { ticket } from "./ticket.ts";
import { SmallField, TimeInForceSelect } from "./ticket_options.tsx";
import { errorText } from "./validation.ts";

const LEVERAGES = [1, 2, 3, 5, 10, 20, 50, 100];
const FLAT_POSITION = { amount: 0n, entryPrice: 0n, margin: null, leverage: 20n };

export function MarginSettings({ instrument }: { instrument: Instrument }) {
  const position = futures.findPosition(instrument);
  const { leverage, margin } = position ?? FLAT_POSITION;
  const maxLeverage = futures.spec(instrument)?.tiers[0]?.leverage ?? Number(leverage);
  const offered = [...new Set([...LEVERAGES, Number(leverage), maxLeverage])].filter(
    (value) => value <= maxLeverage,
  );
  return (
    <div class="margin-settings">
      <select
        id="leverage"
        aria-label={t("leverage")}
        disabled={!position}
        value={String(leverage)}
        onChange={(event) => void setLeverage(instrument, event.currentTarget.value)}
      >
        {offered
          .sort((a, b) => a - b)
          .map((value) => (
            <option key={value} value={value}>
              {t("leverage")} {position ? `${value}×` : "–"}
            </option>
          ))}
      </select>
      <select
        id="margin-type"
        aria-label={t("margin")}
        title={t("marginHelp")}
        disabled={!position}
        value={margin === null ? "CROSSED" : "ISOLATED"}
        onChange={(event) => void setMarginType(instrument, event.currentTarget.value)}
      >
        <option value="CROSSED">{t("cross")}</option>
        <option value="ISOLATED">{t("isolated")}</option>
      </select>
    </div>
  );
}

interface WorkingTypeProps {
  id: string;
  value: WorkingType;
  onChange: (value: WorkingType) => void;
}

export function WorkingTypeSelect({ id, value, onChange }: WorkingTypeProps) {
  return (
    <select
      id={id}
      aria-label={tTrade("triggerBy")}
      title={tTrade("triggerBy")}
      value={value}
      onChange={(event) => onChange(event.currentTarget.value as WorkingType)}
    >
      <option value="CONTRACT_PRICE">{tTrade("lastPrice")}</option>
      <option value="MARK_PRICE">{t("mark")}</option>
    </select>
  );
}

export function FuturesOptions({ instrument, kind }: { instrument: Instrument; kind: Kind }) {
  useChanges("book", "trades");
  const { isStop } = ticket;
  const exits = ticket.estimate()?.exits;
  return (
    <div class="futures-options" data-stop={isStop}>
      <label title={tTrade("reduceOnlyHelp")}>
        <input
          id="reduceOnly"
          type="checkbox"
          checked={ticket.isReduceOnly}
          onChange={({ currentTarget }) =>
            ticket.set({ [ticket.isStop ? "stopReduceOnly" : "reduceOnly"]: currentTarget.checked })
          }
        />
        {t("reduceOnly")}
      </label>
      {isStop && (
        <WorkingTypeSelect
          id="working-type"
          value={ticket.form.workingType}
          onChange={(workingType) => ticket.set({ workingType })}
        />
      )}
      {kind === "limit" && <TimeInForceSelect types={instrument.orderTypes} />}
      {ticket.fields().has("tpPrice") && (
        <>
          <SmallField
            name="tpPrice"
            title={t("tpPrice")}
            help={tTrade("attachHelp")}
            error={exits?.profitError}
          />
          <SmallField
            name="slPrice"
            title={t("slPrice")}
            help={tTrade("attachHelp")}
            error={exits?.stopError}
          />
        </>
      )}
    </div>
  );
}

/** Assumes a complete fill: the marketable part at the book's prices, and the remainder at the order's price. */
function projectPosition(instrument: Instrument) {
  const current = futures.findPosition(instrument, ticket.form.side, ticket.isReduceOnly);
  const before = current ?? FLAT_POSITION;
  const { filled = 0n, average = 0n, resting = 0n } = ticket.estimate() ?? {};
  const draft = ticket.draft();
  const restingPrice = expectedPrice(draft, ticket.watchedPrice);
  const isBuy = draft.side === "BUY";
  const [takerValue, restingValue] = [multiply(filled, average), multiply(resting, restingPrice)];
  const total = filled + (restingPrice > 0n ? resting : 0n);
  const closable = before.amount < 0n === isBuy ? abs(before.amount) : 0n;
  const amount = ticket.isReduceOnly ? min(total, closable) : total;
  const price = total === 0n ? 0n : (filled * average + resting * restingPrice) / total;
  const { taker = 0n, maker = 0n } = ticket.fees ?? {};
  const fullFee = multiply(takerValue, taker) + multiply(restingValue, draft.kind === "stop" ? taker : maker);
  const fee = total === 0n ? 0n : (fullFee * amount) / total;
  const { position, initialMargin, realisedPnl } = applyFill(before, {
    amount: isBuy ? amount : -amount,
    price,
    fee,
  });
  const collateral = position.margin ?? futures.crossCollateral(current) + realisedPnl - fee;
  return {
    position,
    initialMargin,
    realisedPnl,
    fee,
    liquidation: liquidationPrice(position, collateral, (current && futures.spec(instrument)?.tiers) ?? []),
  };
}

export function FuturesPreview({ instrument }: { instrument: Instrument }) {
  useChanges("book", "trades");
  const { base, quote, priceDecimals, amountDecimals } = instrument;
  const { position, initialMargin, realisedPnl, fee, liquidation } = projectPosition(instrument);
  const price = (value: Decimal) => (value > 0n ? formatFixed(value, priceDecimals) : "–");
  const lacksMargin = futures.isLoaded && initialMargin > futures.wallet.free && !ticket.isStop;
  const rows: [textKey: TextKey, value: string, unit: string, name: string][] = [
    ["maxFee", ticket.fees ? formatFixed(fee, 4) : "–", quote, "detail"],
    ["realised", formatFixed(realisedPnl, 2), quote, "detail"],
    [
      lacksMargin ? "insufficientMargin" : "marginRequired",
      futures.isLoaded ? formatFixed(initialMargin, 2) : "–",
      quote,
      lacksMargin ? "invalid" : "",
    ],
    [
      "positionAfter",
      formatFixed(position.amount, amountDecimals),
      `${base} @ ${price(position.entryPrice)}`,
      "",
    ],
    ["liquidationEstimate", price(liquidation), quote, "total"],
  ];
  const exits = ticket.estimate()?.exits;
  const stop = ticket.draft().bracket?.stop;
  const stopsTooLate =
    !!stop && liquidation > 0n && (position.amount > 0n ? stop <= liquidation : stop >= liquidation);
  for (const [textKey, pnl, error] of exits
    ? ([
        ["takeProfit", exits.profit, exits.profitError],
        ["stopLoss", exits.stop, exits.stopError],
      ] as const)
    : []) {
    if (error) {
      rows.push([textKey, errorText(error), "", "invalid"]);
    } else if (textKey === "stopLoss" && stopsTooLate) {
      rows.push([textKey, tTrade("liquidatedFirst"), "", "invalid"]);
    } else if (pnl !== null) {
      rows.push([textKey, `${pnl > 0n ? "+" : ""}${formatFixed(pnl, 2)}`, quote, ""]);
    }
  }
  return (
    <dl id="preview">
      {rows.map(([textKey, value, unit, name]) => (
        <div class={name} key={textKey}>
          <dt>{t(textKey)}</dt>
          <dd>
            {value} <span class="soft">{unit}</span>
          </dd>
        </div>
      ))}
    </dl>
  );
}

export function Wallet({ instrument }: { instrument: Instrument }) {
  const [text, setText] = useState("");
  const amount = parseInput(text, AMOUNT_DECIMALS)?.value ?? 0n;
  const transfer = (sign: bigint) => {
    setText("");
    void transferToFutures(instrument, sign * amount);
  };
  const { total, free } = futures.wallet;
  const spot = account.balances.get(instrument.quote) ?? { free: 0n, locked: 0n };
  return (
    <div class="balances">
      <div class="heads">
        <span>{instrument.quote}</span>
        <span>{t("available")}</span>
        <span>{t("balance")}</span>
      </div>
      <div id="futures-wallet">
        <span>{t("futuresWallet")}</span>
        <span>{futures.isLoaded ? formatFixed(free, 2) : "–"}</span>
        <span class="soft">{futures.isLoaded ? formatFixed(total, 2) : "–"}</span>
      </div>
      <div>
        <span>{t("spot")}</span>
        <span>{account.wasLive ? formatFixed(spot.free, 2) : "–"}</span>
        <span class="soft">{account.wasLive ? formatFixed(spot.free + spot.locked, 2) : "–"}</span>
      </div>
      <p class="transfer">
        <span class="small-field">
          <label for="transfer">{t("transfer")}</label>
          <input
            id="transfer"
            type="text"
            inputmode="decimal"
            value={text}
            onInput={(event) => setText(event.currentTarget.value)}
          />
        </span>
        {(["toFutures", "toSpot"] as const).map((textKey) => (
          <button
            type="button"
            class="small"
            id={textKey}
            key={textKey}
            disabled={!account.user || amount === 0n}
            onClick={() => transfer(textKey === "toSpot" ? -1n : 1n)}
          >
            {t(textKey)}
          </button>
        ))}
      </p>
    </div>
  );
}
