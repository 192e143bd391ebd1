// A symbol and its rules, from exchangeInfo.
import { type Decimal, decimalsOf, parse } from "../common/decimal.ts";

export interface Instrument {
  name: string;
  /** In requests and events. A perpetual contract may have that of a spot market. */
  symbol: string;
  isContract: boolean;
  base: string;
  quote: string;
  status: string;
  orderTypes: string[];
  quoteAmounts: boolean;
  /** The trigger of a stop may follow the price. */
  trails: boolean;
  /** Two orders can be placed of which one ends the other. */
  pairs: boolean;
  /** What a purchase brings in can be sold by orders that are placed with it. */
  protects: boolean;
  /** In how many parts the book may show an order; 0: only as a whole. */
  parts: bigint;
  tick: Decimal;
  lot: Decimal;
  minAmount: Decimal;
  minValue: Decimal;
  priceDecimals: number;
  amountDecimals: number;
}

export interface SymbolInfo {
  symbol: string;
  baseAsset: string;
  quoteAsset: string;
  status: string;
  orderTypes: string[];
  quoteOrderQtyMarketAllowed: boolean;
  allowTrailingStop: boolean;
  ocoAllowed: boolean;
  opoAllowed?: boolean;
  icebergAllowed: boolean;
  filters: {
    filterType: string;
    tickSize?: string;
    stepSize?: string;
    minQty?: string;
    minNotional?: string;
    notional?: string;
    limit?: number;
  }[];
}

export function instrumentOf(info: SymbolInfo): Instrument {
  const filter = (type: string) => info.filters.find((one) => one.filterType === type);
  const tick = parse(filter("PRICE_FILTER")?.tickSize ?? "0.00000001");
  const lot = parse(filter("LOT_SIZE")?.stepSize ?? "0.00000001");
  return {
    name: info.symbol,
    symbol: info.symbol,
    isContract: false,
    base: info.baseAsset,
    quote: info.quoteAsset,
    status: info.status,
    orderTypes: info.orderTypes,
    quoteAmounts: info.quoteOrderQtyMarketAllowed,
    trails: info.allowTrailingStop,
    pairs: info.ocoAllowed,
    protects: info.opoAllowed ?? false,
    parts: info.icebergAllowed ? BigInt(filter("ICEBERG_PARTS")?.limit ?? 0) : 0n,
    tick,
    lot,
    minAmount: parse(filter("LOT_SIZE")?.minQty ?? "0"),
    minValue: parse(filter("NOTIONAL")?.minNotional ?? "0"),
    priceDecimals: decimalsOf(tick),
    amountDecimals: decimalsOf(lot),
  };
}

export type ContractInfo = Pick<SymbolInfo, "symbol" | "baseAsset" | "quoteAsset" | "status" | "filters">;

/** Its kinds of orders have the names of spot here. */
export function contractOf(info: ContractInfo): Instrument {
  const plain = instrumentOf({
    ...info,
    orderTypes: ["LIMIT", "LIMIT_MAKER", "MARKET", "STOP_LOSS", "TAKE_PROFIT"],
    quoteOrderQtyMarketAllowed: false,
    allowTrailingStop: false,
    ocoAllowed: false,
    opoAllowed: false,
    icebergAllowed: false,
  });
  const least = info.filters.find((one) => one.filterType === "MIN_NOTIONAL")?.notional;
  return { ...plain, name: `${info.symbol}.P`, isContract: true, minValue: parse(least ?? "0") };
}
