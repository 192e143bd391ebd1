import { type Decimal, formatFixed } from "../common/decimal.ts";
import { t } from "../common/i18n.ts";
import { market } from "../market/market.ts";

/** Returns the display name of a market, and formatters with its price and amount precision. */
export function formatters(instrumentName: string) {
  const instrument = market.instruments.find((item) => item.name === instrumentName);
  const suffix = instrument?.isContract ? ` ${t("perpetual")}` : "";
  return {
    instrument,
    name: instrument ? `${instrument.base}/${instrument.quote}${suffix}` : instrumentName,
    price: (value: Decimal) => formatFixed(value, instrument?.priceDecimals ?? 8),
    amount: (value: Decimal) => formatFixed(value, instrument?.amountDecimals ?? 8),
  };
}
