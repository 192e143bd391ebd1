// Fixed-point prices and amounts: integers in units of 0.0000000001, parsed and formatted without floating point.

export type Decimal = bigint;

export const ONE = 10_000_000_000n;
const PLACES = 10;
/** Only a spot price can have more decimals. */
export const AMOUNT_DECIMALS = 8;
export const AMOUNT_UNIT = ONE / 10n ** BigInt(AMOUNT_DECIMALS);

/** Parses a number in the exchange's format: "60003.35000000". */
export function parse(text: string): Decimal {
  const point = text.indexOf(".");
  if (point < 0) {
    return BigInt(text) * ONE;
  }
  return BigInt(text.slice(0, point) + text.slice(point + 1, point + 1 + PLACES).padEnd(PLACES, "0"));
}

/** Formats a number for a request: all significant digits, no trailing zeros. */
export function formatExact(value: Decimal): string {
  return formatFixed(value, PLACES, false).replace(/\.?0+$/, "");
}

/** Formats a number for display: truncated (not rounded) to `decimals` places, with thousands separators. */
export function formatFixed(value: Decimal, decimals: number, grouped = true): string {
  const digits = (value < 0n ? -value : value).toString().padStart(PLACES + 1, "0");
  const whole = digits.slice(0, -PLACES);
  const sign = value < 0n ? "−" : "";
  const fraction = decimals > 0 ? `.${digits.slice(-PLACES).slice(0, decimals)}` : "";
  return sign + (grouped ? whole.replace(/\B(?=(\d{3})+$)/g, ",") : whole) + fraction;
}

export interface ParsedInput {
  value: Decimal;
  /** The text could also mean another number, so the page shows how it parsed the text. */
  ambiguous: boolean;
}

/** Parses user input: "60,001.20", "0,5", "１２". Returns null if the text is not a number. */
export function parseInput(text: string, maxDecimals = PLACES): ParsedInput | null {
  const plain = text
    .normalize("NFKC")
    .replace(/[\s'’_]/g, "")
    .replace(/[。、]/g, ".");
  if (!/^[\d.,]*\d[\d.,]*$/.test(plain)) {
    return null;
  }
  const commas = plain.split(",").length - 1;
  const points = plain.split(".").length - 1;
  let decimalMark = "";
  let ambiguous = false;
  if (commas > 0 && points > 0) {
    decimalMark = plain.lastIndexOf(",") > plain.lastIndexOf(".") ? "," : ".";
  } else if (points === 1) {
    decimalMark = ".";
  } else if (commas === 1) {
    ambiguous = /^[1-9]\d{0,2},\d{3}$/.test(plain);
    decimalMark = ambiguous ? "" : ",";
  }
  const mark = decimalMark ? plain.lastIndexOf(decimalMark) : plain.length;
  const groups = plain.slice(0, mark);
  const whole = groups.replace(/[.,]/g, "");
  const fraction = plain.slice(mark + 1);
  const isGrouped = /^\d{1,3}(,\d{3})*$|^\d{1,3}(\.\d{3})*$|^\d*$/.test(groups);
  if (!isGrouped || fraction.length > maxDecimals || whole.length > 19) {
    return null;
  }
  return { value: BigInt(whole + fraction.padEnd(PLACES, "0")), ambiguous };
}

/** Parses a price, or a percentage such as "1.5 %", which it returns as a fraction of 1. */
export function parsePriceOrPercent(text: string): { price: Decimal | null; fraction: Decimal | null } {
  const number = text.replace(/\s*[%％]\s*$/, "");
  const value = parseInput(number)?.value ?? null;
  return number === text
    ? { price: value, fraction: null }
    : { price: null, fraction: value && value / 100n };
}

export const multiply = (a: Decimal, b: Decimal): Decimal => (a * b) / ONE;
export const divide = (a: Decimal, b: Decimal): Decimal => (b === 0n ? 0n : (a * ONE) / b);
export const roundDown = (value: Decimal, step: Decimal): Decimal => value - (value % step);
export const min = (a: Decimal, b: Decimal): Decimal => (a < b ? a : b);

/** How many decimals a multiple of `step` needs. */
export function decimalsOf(step: Decimal): number {
  let decimals = PLACES;
  for (let rest = step; decimals > 0 && rest % 10n === 0n; rest /= 10n) {
    decimals--;
  }
  return decimals;
}

/** For drawing only. */
export const toNumber = (value: Decimal): number => Number(value) / Number(ONE);
