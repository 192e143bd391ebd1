import assert from "node:assert/strict";
import { test } from "node:test";
import { addCandle, joinCandles, movingAverage, toCandle } from "../src/market/candles.ts";

const candle = (time: number, close = 1, volume = 1) => toCandle([time, close, close, close, close, volume]);

test("a moving average needs a full period", () => {
  const candles = [10, 20, 60, 10].map((close, time) => candle(time, close));
  assert.deepEqual(
    candles.map((_, index) => movingAverage(candles, index, 3)),
    [null, null, 30, 30],
  );
});

test("a late update does not replace a newer candle", () => {
  const candles = [candle(1), candle(2, 10, 5)];
  addCandle(candles, candle(1, 99));
  addCandle(candles, candle(2, 99, 4));
  assert.deepEqual(candles, [candle(1), candle(2, 10, 5)]);
  addCandle(candles, candle(2, 11, 6));
  addCandle(candles, candle(3));
  assert.deepEqual(candles, [candle(1), candle(2, 11, 6), candle(3)]);
});

test("a reload keeps the older candles only if none can be missing", () => {
  const known = [candle(1), candle(2)];
  assert.deepEqual(joinCandles(known, [candle(2, 7), candle(3)]), [candle(1), candle(2, 7), candle(3)]);
  assert.deepEqual(joinCandles(known, [candle(9)]), [candle(9)]);
  assert.deepEqual(joinCandles(known, []), []);
});
