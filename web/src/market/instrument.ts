// A symbol and its rules, from exchangeInfo.
import { type Decimal, decimalsOf, parse } from "../common/decimal.ts";

export interface Instrument {
  name: string;
  /** The symbol in requests and events. A perpetual contract may share it with a spot market. */
  symbol: string;
  isContract: boolean;
  base: string;
  quote: string;
  /** Binance's status, which is the same for a halt, cancel-only and an auction. notice.ts tells them apart. */
  status: string;
  /** When a delisted contract closes. */
  closesAt?: number | undefined;
  orderTypes: string[];
  allowsQuoteQty: boolean;
  /** The trigger of a stop order may trail the price. */
  allowsTrailingStop: boolean;
  /** The symbol accepts OCO (one cancels the other) order lists. */
  allowsOco: boolean;
  /** The symbol accepts OPO (one pays the other) order lists, whose pending orders sell what a buy order received. */
  allowsOpo: boolean;
  /** The max number of slices of an iceberg order; 0 if icebergs are not allowed. */
  maxIcebergParts: bigint;
  tick: Decimal;
  lot: Decimal;
  minAmount: Decimal;
  minNotional: Decimal;
  priceDecimals: number;
  amountDecimals: number;
}

export interface SymbolInfo {
  symbol: string;
  baseAsset: string;
  quoteAsset: string;
  status: string;
  deliveryDate?: number;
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

export function toSpotInstrument(info: SymbolInfo): Instrument {
  const filter = (type: string) => info.filters.find((item) => item.filterType === type);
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
    allowsQuoteQty: info.quoteOrderQtyMarketAllowed,
    allowsTrailingStop: info.allowTrailingStop,
    allowsOco: info.ocoAllowed,
    allowsOpo: info.opoAllowed ?? false,
    maxIcebergParts: info.icebergAllowed ? BigInt(filter("ICEBERG_PARTS")?.limit ?? 0) : 0n,
    tick,
    lot,
    minAmount: parse(filter("LOT_SIZE")?.minQty ?? "0"),
    minNotional: parse(filter("NOTIONAL")?.minNotional ?? "0"),
    priceDecimals: decimalsOf(tick),
    amountDecimals: decimalsOf(lot),
  };
}

export type ContractInfo = Pick<
  SymbolInfo,
  "symbol" | "baseAsset" | "quoteAsset" | "status" | "deliveryDate" | "filters"
>;

/** Binance's delivery date for a perpetual contract that is not delisted. */
const NO_DELIVERY = 4_133_404_800_000;

/** The page uses the spot names of the order types for contracts too. */
export function toFuturesInstrument(info: ContractInfo): Instrument {
  const plain = toSpotInstrument({
    ...info,
    orderTypes: ["LIMIT", "LIMIT_MAKER", "MARKET", "STOP_LOSS", "TAKE_PROFIT"],
    quoteOrderQtyMarketAllowed: false,
    allowTrailingStop: false,
    ocoAllowed: false,
    opoAllowed: false,
    icebergAllowed: false,
  });
  const minNotional = info.filters.find((item) => item.filterType === "MIN_NOTIONAL")?.notional;
  return {
    ...plain,
    name: `${info.symbol}.P`,
    isContract: true,
    minNotional: parse(minNotional ?? "0"),
    closesAt: info.deliveryDate === NO_DELIVERY ? undefined : info.deliveryDate,
  };
}

/** Copies the latest rules and status into `instrument`. Returns whether any of them changed. */
export function updateInstrument(instrument: Instrument, latest: Instrument): boolean {
  const before = Object.values(instrument).join();
  return Object.values(Object.assign(instrument, latest)).join() !== before;
}

export const apiPath = (isContract: boolean, endpoint: string): string =>
  `${isContract ? "/fapi/v1" : "/api/v3"}/${endpoint}`;
