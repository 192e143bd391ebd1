// The 24-hour figures of all markets, for the market list.
import { type Decimal, parse } from "../common/decimal.ts";
import { apiPath } from "./instrument.ts";
import { market } from "./market.ts";

export interface Quote {
  last: Decimal;
  percent: string;
  quoteVolume: Decimal;
}

type TickerRow = Record<"symbol" | "lastPrice" | "priceChangePercent" | "quoteVolume", string>;

/** Refreshes the spot markets or the contracts, and returns the quotes of those that have traded, by symbol. */
export async function loadQuotes(isContract: boolean): Promise<Map<string, Quote>> {
  const [rows] = await Promise.all([
    market.get<TickerRow[]>(apiPath(isContract, "ticker/24hr"), {}),
    market.loadInstruments(isContract),
  ]);
  const quotes = new Map<string, Quote>();
  for (const row of rows) {
    const last = parse(row.lastPrice);
    if (last > 0n) {
      quotes.set(row.symbol, { last, percent: row.priceChangePercent, quoteVolume: parse(row.quoteVolume) });
    }
  }
  return quotes;
}
