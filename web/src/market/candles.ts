// Candles and the calculations on them. Their numbers are floating point, because they are only drawn.

export const INTERVALS = ["1s", "1m", "5m", "15m", "1h", "4h", "1d"] as const;
export type Interval = (typeof INTERVALS)[number];

export interface Candle {
  /** The open time in milliseconds. */
  time: number;
  open: number;
  high: number;
  low: number;
  close: number;
  volume: number;
}

/** Converts a row of `klines`. */
export function toCandle([time, open, high, low, close, volume]: unknown[]): Candle {
  return {
    time: Number(time),
    open: Number(open),
    high: Number(high),
    low: Number(low),
    close: Number(close),
    volume: Number(volume),
  };
}

/** Appends or replaces the newest candle. Volume only grows, so it tells which version of a candle is the later one. */
export function addCandle(candles: Candle[], candle: Candle): void {
  const newest = candles.at(-1);
  if (!newest || candle.time > newest.time) {
    candles.push(candle);
  } else if (candle.time === newest.time && candle.volume >= newest.volume) {
    candles[candles.length - 1] = candle;
  }
}

/** Continues `known` with a newer page. Drops `known` unless the two overlap, because candles could be missing. */
export function joinCandles(known: readonly Candle[], page: Candle[]): Candle[] {
  const overlap = known.findIndex(({ time }) => time === page[0]?.time);
  return overlap < 0 ? page : [...known.slice(0, overlap), ...page];
}

/** The mean close of the `period` candles that end at `index`; null if there are fewer. */
export function movingAverage(candles: readonly Candle[], index: number, period: number): number | null {
  if (index + 1 < period) {
    return null;
  }
  let sum = 0;
  for (let at = index + 1 - period; at <= index; at++) {
    sum += (candles[at] as Candle).close;
  }
  return sum / period;
}
