// The order preview: estimated fill, fee, cost and proceeds.
import { useChanges } from "../common/changes.ts";
import { type Decimal, formatExact, formatFixed } from "../common/decimal.ts";
import { t } from "../common/i18n.ts";
import type { Instrument } from "../market/instrument.ts";
import type { Kind } from "./draft.ts";
import type { Estimate } from "./estimate.ts";
import { type FieldName, isNumber, ticket } from "./ticket.ts";
import { errorLabel, type ValidationError } from "./validation.ts";

interface Props {
  instrument: Instrument | null;
  kind: Kind;
}

interface Row {
  /** The option field that the row describes. */
  field?: FieldName;
  name?: string;
  textKey: ValidationError["textKey"];
  /** Text that follows the label. */
  at?: string;
  value: string;
  unit?: string | undefined;
}

const ROWS = 3; // above the two rows for cost and proceeds

/** The row count is fixed so that the submit button never moves: each option row replaces a detail row. */
export function Preview({ instrument, kind }: Props) {
  useChanges("book");
  const estimate = ticket.estimate();
  const isBuy = ticket.form.side === "BUY";
  const amount = (value: Decimal | undefined) => formatFixed(value ?? 0n, instrument?.amountDecimals ?? 5);
  const quoteAmount = (value: Decimal | undefined) =>
    formatFixed(value ?? 0n, instrument?.priceDecimals ?? 2);
  const isLimit = kind !== "market"; // a stop always has a limit, if only the exchange's implicit one
  const average = estimate && estimate.filled > 0n ? `${t("average")} ${quoteAmount(estimate.average)}` : "";
  const [base, quote] = [instrument?.base, instrument?.quote];
  // Fees are small, so they get extra decimals.
  const fee = ticket.fees ? formatFixed(estimate?.fee ?? 0n, isBuy ? 8 : 4) : "–";
  const options = estimate && instrument ? optionRows(estimate, instrument) : [];
  const details: Row[] = [
    { textKey: "filledNow", value: amount(estimate?.filled), unit: average },
    isLimit
      ? { textKey: ticket.isStop ? "awaitingTrigger" : "restsInBook", value: amount(estimate?.resting) }
      : { textKey: "worstPrice", value: quoteAmount(estimate?.worst) },
    { textKey: "maxFee", value: fee, unit: isBuy ? base : quote },
  ];
  const rows: Row[] = [
    ...details.slice(0, ROWS - options.length).map((row) => ({ ...row, name: "detail" })),
    ...options,
    isBuy
      ? { textKey: isLimit ? "receiveMin" : "receiveEstimate", value: amount(estimate?.receives), unit: base }
      : { textKey: "sellAmount", value: amount(estimate?.pays), unit: base },
    isBuy
      ? {
          textKey: isLimit ? "costMax" : "costEstimate",
          value: quoteAmount(estimate?.pays),
          unit: quote,
          name: "total",
        }
      : {
          textKey: isLimit ? "receiveMin" : "receiveEstimate",
          value: quoteAmount(estimate?.receives),
          unit: quote,
          name: "total",
        },
  ];
  return (
    <dl id="preview">
      {rows.map(({ field, name, textKey, at, value, unit }) => (
        <div class={name} key={field ?? textKey}>
          <dt>
            {errorLabel({ textKey })} {at}
          </dt>
          <dd>
            {value} <span class="soft">{unit}</span>
          </dd>
        </div>
      ))}
    </dl>
  );
}

/** Returns a row for each option that is filled in: its effect, or its validation error. */
function optionRows({ displayQtyError, exits, amount }: Estimate, instrument: Instrument): Row[] {
  const { priceDecimals, amountDecimals, quote } = instrument;
  const rows: Row[] = [];
  const add = (field: FieldName, error: ValidationError | null | undefined, row: Row) => {
    const text = ticket.form[field];
    if (!ticket.fields().has(field) || text === "") {
      return;
    }
    const failure: ValidationError | null | undefined = isNumber(field, text)
      ? error
      : { textKey: "notANumber" };
    rows.push(
      failure
        ? {
            field,
            name: "invalid",
            textKey: failure.textKey,
            value: failure.value === undefined ? text : formatExact(failure.value),
          }
        : { field, ...row },
    );
  };
  const displayQty = ticket.draft().displayQty ?? 0n;
  add("displayQty", displayQtyError, {
    textKey: "visibleAmount",
    value: `${formatFixed(displayQty, amountDecimals)} / ${formatFixed(amount, amountDecimals)}`,
  });

  const result = (value: Decimal | null | undefined) => ({
    value: value ? `${value > 0n ? "+" : ""}${formatFixed(value, priceDecimals)}` : "",
    unit: value ? quote : "",
  });
  const { profit = null, stop = null, trail = null } = ticket.draft().bracket ?? {};
  add("tpPrice", exits?.profitError, {
    textKey: "takeProfitAt",
    at: formatFixed(profit ?? 0n, priceDecimals),
    ...result(exits?.profit),
  });
  add("slPrice", exits?.stopError, {
    textKey: profit === null ? "stopLossAt" : "orStopLossAt",
    at: trail === null ? formatFixed(stop ?? 0n, priceDecimals) : `−${formatExact(trail * 100n)} %`,
    ...result(exits?.stop),
  });
  return rows;
}
