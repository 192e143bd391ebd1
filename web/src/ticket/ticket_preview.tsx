// What the order would do, in words and numbers.
import { useChanges } from "../common/changes.ts";
import { type Decimal, show, write } from "../common/decimal.ts";
import { say, type Word } from "../common/i18n.ts";
import type { Instrument } from "../market/instrument.ts";
import type { Kind } from "./draft.ts";
import type { Plan } from "./estimate.ts";
import { type FieldName, isNumber, ticket } from "./ticket.ts";
import type { Problem } from "./validation.ts";

interface Props {
  instrument: Instrument | null;
  kind: Kind;
}

interface Row {
  /** Of the option that it is about. */
  field?: FieldName;
  name?: string;
  word: Word;
  /** Behind the word. */
  at?: string;
  value: string;
  unit?: string | undefined;
}

const ROWS = 3; // above the two for what is paid and got

/** Always as many rows, so that the button never moves: what an option does takes the place of a detail. */
export function Preview({ instrument, kind }: Props) {
  useChanges("book");
  const plan = ticket.plan();
  const isBuy = ticket.form.side === "BUY";
  const amount = (value: Decimal | undefined) => show(value ?? 0n, instrument?.amountDecimals ?? 5);
  const money = (value: Decimal | undefined) => show(value ?? 0n, instrument?.priceDecimals ?? 2);
  const isLimit = kind !== "market"; // a stop has a limit too, if only the exchange's own
  const average = plan && plan.filled > 0n ? `${say("average")} ${money(plan.average)}` : "";
  const [base, quote] = [instrument?.base, instrument?.quote];
  // A fee is small: it has all its digits.
  const fee = show(plan?.fee ?? 0n, isBuy ? 8 : 4);
  const effects = plan && instrument ? effectsOf(plan, instrument) : [];
  const details: Row[] = [
    { word: "filledNow", value: amount(plan?.filled), unit: average },
    isLimit
      ? { word: kind === "stop" ? "waitsForTrigger" : "waitsInBook", value: amount(plan?.waits) }
      : { word: "worstPrice", value: money(plan?.worst) },
    { word: "feeAtMost", value: fee, unit: isBuy ? base : quote },
  ];
  const rows: Row[] = [
    ...details.slice(0, ROWS - effects.length).map((row) => ({ ...row, name: "detail" })),
    ...effects,
    isBuy
      ? { word: isLimit ? "getAtLeast" : "getAbout", value: amount(plan?.gets), unit: base }
      : { word: "give", value: amount(plan?.gives), unit: base },
    isBuy
      ? { word: isLimit ? "payAtMost" : "payAbout", value: money(plan?.gives), unit: quote, name: "total" }
      : { word: isLimit ? "getAtLeast" : "getAbout", value: money(plan?.gets), unit: quote, name: "total" },
  ];
  return (
    <dl id="preview">
      {rows.map(({ field, name, word, at, value, unit }) => (
        <div class={name} key={field ?? word}>
          <dt>
            {say(word)} {at}
          </dt>
          <dd>
            {value} <span class="soft">{unit}</span>
          </dd>
        </div>
      ))}
    </dl>
  );
}

/** What the options do that are filled in, or what is wrong with them. */
function effectsOf({ shownProblem, outlook, amount }: Plan, instrument: Instrument): Row[] {
  const { priceDecimals, amountDecimals, quote } = instrument;
  const rows: Row[] = [];
  const add = (field: FieldName, problem: Problem | null | undefined, row: Row) => {
    const text = ticket.form[field];
    if (!ticket.fields().has(field) || text === "") {
      return;
    }
    const wrong: Problem | null | undefined = isNumber(field, text) ? problem : { word: "notANumber" };
    rows.push(
      wrong
        ? {
            field,
            name: "wrong",
            word: wrong.word,
            value: wrong.value === undefined ? text : write(wrong.value),
          }
        : { field, ...row },
    );
  };
  const shown = ticket.wish().shown ?? 0n;
  add("shown", shownProblem, {
    word: "bookShows",
    value: `${show(shown, amountDecimals)} / ${show(amount, amountDecimals)}`,
  });

  const result = (value: Decimal | null | undefined) => ({
    value: value ? `${value > 0n ? "+" : ""}${show(value, priceDecimals)}` : "",
    unit: value ? quote : "",
  });
  const { profit = null, stop = null, trail = null } = ticket.wish().protection ?? {};
  add("sellAt", outlook?.profitProblem, {
    word: "thenSold",
    at: show(profit ?? 0n, priceDecimals),
    ...result(outlook?.profit),
  });
  add("stopAt", outlook?.stopProblem, {
    word: profit === null ? "thenStopped" : "orStopped",
    at: trail === null ? show(stop ?? 0n, priceDecimals) : `−${write(trail * 100n)} %`,
    ...result(outlook?.stop),
  });
  return rows;
}
