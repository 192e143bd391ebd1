// Order options: time in force, iceberg amount, take profit and stop loss. They occupy the same space for every order
// kind, so the submit button never moves.
import { useChanges } from "../common/changes.ts";
import { t } from "../common/i18n.ts";
import type { Instrument } from "../market/instrument.ts";
import type { Kind, TimeInForce } from "./draft.ts";
import { type FieldName, isNumber, ticket } from "./ticket.ts";
import { errorLabel, type ValidationError } from "./validation.ts";

interface Props {
  instrument: Instrument | null;
  kind: Kind;
}

export function Options({ instrument, kind }: Props) {
  useChanges("book");
  const fields = ticket.fields();
  const estimate = ticket.estimate();
  return (
    <div class="options" data-kind={kind}>
      {kind === "limit" && <TimeInForceSelect types={instrument?.orderTypes ?? []} />}
      {fields.has("displayQty") && (
        <SmallField
          name="displayQty"
          title={t("iceberg")}
          help={t("icebergHelp")}
          hint={t("all")}
          error={estimate?.displayQtyError}
        />
      )}
      {fields.has("tpPrice") && (
        <SmallField
          name="tpPrice"
          title={t("tpPrice")}
          help={t("tpPriceHelp")}
          error={estimate?.exits?.profitError}
        />
      )}
      {fields.has("slPrice") && (
        <SmallField
          name="slPrice"
          title={t("slPrice")}
          help={t("slPriceHelp")}
          error={estimate?.exits?.stopError}
        />
      )}
      {fields.has("profit") && (
        <SmallField
          name="profit"
          title={estimate?.profitError ? errorLabel(estimate.profitError) : t("ocoProfit")}
          help={t("profitHelp")}
          error={estimate?.profitError}
        />
      )}
    </div>
  );
}

export function TimeInForceSelect({ types }: { types: string[] }) {
  const choose = (value: string) =>
    ticket.set(
      value === "POST"
        ? { postOnly: true, timeInForce: "GTC" }
        : { postOnly: false, timeInForce: value as TimeInForce },
    );
  return (
    <select
      id="time-in-force"
      aria-label={t("timeInForce")}
      title={ticket.isPostOnly ? t("postOnlyHelp") : ""}
      value={ticket.isPostOnly ? "POST" : ticket.form.timeInForce}
      onChange={(event) => choose(event.currentTarget.value)}
    >
      {types.includes("LIMIT") && <option value="GTC">{t("gtc")}</option>}
      {types.includes("LIMIT_MAKER") && <option value="POST">{t("postOnly")}</option>}
      {types.includes("LIMIT") && <option value="IOC">{t("ioc")}</option>}
      {types.includes("LIMIT") && <option value="FOK">{t("fok")}</option>}
    </select>
  );
}

interface FieldProps {
  name: FieldName;
  title: string;
  help: string;
  /** The placeholder, which says what an empty field means. */
  hint?: string;
  error: ValidationError | null | undefined;
}

/** The field has no space for an error message; the preview shows it. */
export function SmallField({ name, title, help, hint, error }: FieldProps) {
  const text = ticket.form[name];
  const isInvalid = !!error || (text !== "" && !isNumber(name, text));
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
        aria-invalid={isInvalid}
        aria-describedby={isInvalid ? "preview" : undefined}
        onInput={({ currentTarget }) => ticket.set({ [name]: currentTarget.value })}
      />
    </div>
  );
}
