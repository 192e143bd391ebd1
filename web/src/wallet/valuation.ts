// Estimates the value of a balance from the last spot prices.
import { type Decimal, divide, multiply } from "../common/decimal.ts";

export interface PairPrice {
  base: string;
  quote: string;
  /** 0 if the pair has never traded. */
  price: Decimal;
}

/** The asset that quotes the most pairs. */
export function mainQuote(pairs: { quote: string }[]): string {
  const quotes = pairs.map((pair) => pair.quote);
  const count = (asset: string) => quotes.filter((quote) => quote === asset).length;
  return [...new Set(quotes)].sort((a, b) => count(b) - count(a))[0] ?? "";
}

/** Converts directly, or else through one other asset. Returns null if no prices connect the two assets. */
export function convert(amount: Decimal, from: string, to: string, pairs: PairPrice[]): Decimal | null {
  if (from === to || amount === 0n) {
    return amount;
  }
  const exchanges = (held: { asset: string; amount: Decimal }) =>
    pairs
      .filter(({ base, quote, price }) => price > 0n && (base === held.asset || quote === held.asset))
      .map(({ base, quote, price }) =>
        base === held.asset
          ? { asset: quote, amount: multiply(held.amount, price) }
          : { asset: base, amount: divide(held.amount, price) },
      );
  const direct = exchanges({ asset: from, amount });
  const isTarget = ({ asset }: { asset: string }) => asset === to;
  return (direct.find(isTarget) ?? direct.flatMap(exchanges).find(isTarget))?.amount ?? null;
}
