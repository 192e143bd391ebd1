// Prices and amounts are whole numbers of 0.00000001, from text to text: no floating point.

export type Decimal = bigint;

export const ONE = 100_000_000n;
const PLACES = 8;

/** Reads a number as the exchange writes it: "60003.35000000". */
export function parse(text: string): Decimal {
  const point = text.indexOf(".");
  if (point < 0) {
    return BigInt(text) * ONE;
  }
  return BigInt(text.slice(0, point) + text.slice(point + 1, point + 1 + PLACES).padEnd(PLACES, "0"));
}

/** Writes a number as the exchange reads it, without needless zeros. */
export function write(value: Decimal): string {
  return show(value, PLACES, false).replace(/\.?0+$/, "");
}

/** For people: with the given number of decimals, cut off, not rounded, and commas between thousands. */
export function show(value: Decimal, decimals: number, grouped = true): string {
  const digits = (value < 0n ? -value : value).toString().padStart(PLACES + 1, "0");
  const whole = digits.slice(0, -PLACES);
  const sign = value < 0n ? "−" : "";
  const part = decimals > 0 ? `.${digits.slice(-PLACES).slice(0, decimals)}` : "";
  return sign + (grouped ? whole.replace(/\B(?=(\d{3})+$)/g, ",") : whole) + part;
}

export interface Typed {
  value: Decimal;
  /** The text could mean another number too, so the page says how it has read it. */
  unclear: boolean;
}

/** Reads what a person has typed: "60,001.20", "0,5", "１２". Null: not a number. */
export function readTyped(text: string): Typed | null {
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
  let unclear = false;
  if (commas > 0 && points > 0) {
    decimalMark = plain.lastIndexOf(",") > plain.lastIndexOf(".") ? "," : ".";
  } else if (points === 1) {
    decimalMark = ".";
  } else if (commas === 1) {
    unclear = /^[1-9]\d{0,2},\d{3}$/.test(plain);
    decimalMark = unclear ? "" : ",";
  }
  const mark = decimalMark ? plain.lastIndexOf(decimalMark) : plain.length;
  const groups = plain.slice(0, mark);
  const whole = groups.replace(/[.,]/g, "");
  const part = plain.slice(mark + 1);
  const isGrouped = /^\d{1,3}(,\d{3})*$|^\d{1,3}(\.\d{3})*$|^\d*$/.test(groups);
  if (!isGrouped || part.length > PLACES || whole.length > 12) {
    return null;
  }
  return { value: BigInt(whole + part.padEnd(PLACES, "0")), unclear };
}

/** Reads a price, or a distance from it as a part of 1: "1.5 %". */
export function readDistance(text: string): { price: Decimal | null; part: Decimal | null } {
  const number = text.replace(/\s*[%％]\s*$/, "");
  const value = readTyped(number)?.value ?? null;
  return number === text ? { price: value, part: null } : { price: null, part: value && value / 100n };
}

export const multiply = (a: Decimal, b: Decimal): Decimal => (a * b) / ONE;
export const divide = (a: Decimal, b: Decimal): Decimal => (b === 0n ? 0n : (a * ONE) / b);
export const roundDown = (value: Decimal, step: Decimal): Decimal => value - (value % step);
export const smaller = (a: Decimal, b: Decimal): Decimal => (a < b ? a : b);

/** How many decimals a multiple of `step` needs. */
export function decimalsOf(step: Decimal): number {
  let decimals = PLACES;
  for (let rest = step; decimals > 0 && rest % 10n === 0n; rest /= 10n) {
    decimals--;
  }
  return decimals;
}

/** For drawing only. */
export const approximate = (value: Decimal): number => Number(value) / Number(ONE);
