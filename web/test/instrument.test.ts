import assert from "node:assert/strict";
import { test } from "node:test";
import { toSpotInstrument } from "../src/market/instrument.ts";

const info = {
  symbol: "BTCUSDT",
  baseAsset: "BTC",
  quoteAsset: "USDT",
  status: "TRADING",
  orderTypes: ["LIMIT"],
  quoteOrderQtyMarketAllowed: true,
  allowTrailingStop: true,
  ocoAllowed: true,
  opoAllowed: true,
  icebergAllowed: true,
  filters: [
    { filterType: "LOT_SIZE", stepSize: "0.00001000", minQty: "0.00010000" },
    { filterType: "ICEBERG_PARTS", limit: 100 },
  ],
};

test("the page offers what the symbol allows", () => {
  const { maxIcebergParts, allowsOpo, amountDecimals } = toSpotInstrument(info);
  assert.deepEqual([maxIcebergParts, allowsOpo, amountDecimals], [100n, true, 5]);
  const older = toSpotInstrument({ ...info, opoAllowed: false, icebergAllowed: false });
  assert.deepEqual([older.maxIcebergParts, older.allowsOpo], [0n, false]);
});
