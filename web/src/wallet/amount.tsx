// Shows, reads and checks amounts.
import {
  AMOUNT_DECIMALS,
  type Decimal,
  decimalsOf,
  formatExact,
  formatFixed,
  min,
  parseInput,
  roundDown,
} from "../common/decimal.ts";
import { tw } from "./texts.ts";

/** Shows every significant digit, and at least two decimals. */
export function formatAmount(amount: Decimal | undefined, asset = ""): string {
  return `${amount === undefined ? "–" : formatFixed(amount, Math.max(2, decimalsOf(amount)))} ${asset}`.trim();
}

export interface AmountRules {
  asset: string;
  /** Undefined while the balance is loading. */
  available: Decimal | undefined;
  step: Decimal;
  minimum: Decimal;
  dailyLimit?: Decimal;
}

/** `amount` is null unless the text is valid. `note` gives the problem, or how an ambiguous text was read. */
export function checkAmount(text: string, rules: AmountRules): { amount: Decimal | null; note: string } {
  const invalid = (note: string) => ({ amount: null, note });
  const parsed = parseInput(text, AMOUNT_DECIMALS);
  if (!parsed) {
    return invalid(text.trim() ? tw("notANumber") : "");
  }
  const { value, ambiguous } = parsed;
  if (value < rules.minimum) {
    return invalid(`${tw("minimum")}: ${formatAmount(rules.minimum, rules.asset)}`);
  }
  if (value % rules.step !== 0n) {
    return invalid(`${tw("maxDecimals")}: ${decimalsOf(rules.step)}`);
  }
  if (value > (rules.available ?? value)) {
    return invalid(tw("insufficient"));
  }
  if (value > (rules.dailyLimit ?? value)) {
    return invalid(`${tw("dailyLimit")}: ${formatAmount(rules.dailyLimit, rules.asset)}`);
  }
  return { amount: value, note: ambiguous ? `${tw("readAs")} ${formatExact(value)}` : "" };
}

export function AmountField({
  text,
  rules,
  onInput,
}: {
  text: string;
  rules: AmountRules;
  onInput: (text: string) => void;
}) {
  const { amount, note } = checkAmount(text, rules);
  const available = rules.available ?? 0n;
  const max = roundDown(min(available, rules.dailyLimit ?? available), rules.step);
  return (
    <div class="labelled">
      <label for="amount">{tw("amount")}</label>
      <div class="amount-box">
        <input
          id="amount"
          inputmode="decimal"
          autocomplete="off"
          value={text}
          aria-invalid={amount === null && note !== ""}
          aria-describedby="amount-note"
          onInput={(event) => onInput(event.currentTarget.value)}
        />
        <span class="soft">{rules.asset}</span>
        <button
          type="button"
          id="max"
          class="action"
          disabled={max <= 0n}
          onClick={() => onInput(formatExact(max))}
        >
          {tw("max")}
        </button>
      </div>
      <small id="amount-note" aria-live="polite">
        {note}
      </small>
    </div>
  );
}
