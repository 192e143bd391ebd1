// What an order may have besides price and amount: how long it waits, how much the book shows, and the sale that
// protects a purchase. They take the same room in every kind of order, so that the button never moves.
import { useChanges } from "../common/changes.ts";
import { say } from "../common/i18n.ts";
import type { Instrument } from "../market/instrument.ts";
import type { Kind, TimeInForce } from "./draft.ts";
import { type FieldName, isNumber, ticket } from "./ticket.ts";
import type { Problem } from "./validation.ts";

interface Props {
  instrument: Instrument | null;
  kind: Kind;
}

export function Options({ instrument, kind }: Props) {
  useChanges("book");
  const fields = ticket.fields();
  const plan = ticket.plan();
  return (
    <div class="options" data-kind={kind}>
      {kind === "limit" && <Duration types={instrument?.orderTypes ?? []} />}
      {fields.has("shown") && (
        <SmallField
          name="shown"
          title={say("showOnly")}
          help={say("showOnlyHelp")}
          hint={say("all")}
          problem={plan?.shownProblem}
        />
      )}
      {fields.has("sellAt") && (
        <SmallField
          name="sellAt"
          title={say("sellAt")}
          help={say("sellAtHelp")}
          problem={plan?.outlook?.profitProblem}
        />
      )}
      {fields.has("stopAt") && (
        <SmallField
          name="stopAt"
          title={say("stopAt")}
          help={say("stopAtHelp")}
          problem={plan?.outlook?.stopProblem}
        />
      )}
      {fields.has("profit") && (
        <SmallField
          name="profit"
          title={plan?.profitProblem ? say(plan.profitProblem.word) : say("profitToo")}
          help={say("profitHelp")}
          problem={plan?.profitProblem}
        />
      )}
    </div>
  );
}

export function Duration({ types }: { types: string[] }) {
  const choose = (value: string) =>
    ticket.set(
      value === "POST"
        ? { postOnly: true, timeInForce: "GTC" }
        : { postOnly: false, timeInForce: value as TimeInForce },
    );
  return (
    <select
      id="duration"
      aria-label={say("time")}
      title={ticket.isPostOnly ? say("postOnlyHelp") : ""}
      value={ticket.isPostOnly ? "POST" : ticket.form.timeInForce}
      onChange={(event) => choose(event.currentTarget.value)}
    >
      {types.includes("LIMIT") && <option value="GTC">{say("gtc")}</option>}
      {types.includes("LIMIT_MAKER") && <option value="POST">{say("postOnly")}</option>}
      {types.includes("LIMIT") && <option value="IOC">{say("ioc")}</option>}
      {types.includes("LIMIT") && <option value="FOK">{say("fok")}</option>}
    </select>
  );
}

interface FieldProps {
  name: FieldName;
  title: string;
  help: string;
  /** What an empty field means. */
  hint?: string;
  problem: Problem | null | undefined;
}

/** The preview says what is wrong with it. */
function SmallField({ name, title, help, hint, problem }: FieldProps) {
  const text = ticket.form[name];
  const isWrong = !!problem || (text !== "" && !isNumber(name, text));
  return (
    <div class="small-field">
      <label for={name} title={help}>
        {title}
      </label>
      <input
        id={name}
        type="text"
        inputmode="decimal"
        spellcheck={false}
        value={text}
        placeholder={hint}
        title={help}
        aria-invalid={isWrong}
        aria-describedby={isWrong ? "preview" : undefined}
        onInput={({ currentTarget }) => ticket.set({ [name]: currentTarget.value })}
      />
    </div>
  );
}
