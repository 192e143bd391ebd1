// Reads one sample of /metrics, in Prometheus's text format.

export type Values = Map<string, number>;

/** Each line is `name value` or `name{label="…"} value`. */
export function parseMetrics(text: string): Values {
  const values: Values = new Map();
  for (const line of text.split("\n")) {
    const end = line.lastIndexOf(" ");
    if (end > 0 && !line.startsWith("#")) {
      values.set(line.slice(0, end), Number(line.slice(end + 1)));
    }
  }
  return values;
}

type Series = [key: string, value: number];
const seriesByName = new WeakMap<Values, Map<string, Series[]>>();

/** Returns a metric's series. Each redraw reads all samples, so a sample is searched only once for each metric. */
function seriesOf(values: Values, name: string): Series[] {
  const known = seriesByName.get(values) ?? new Map<string, Series[]>();
  const prefix = `${name}{`;
  const series = known.get(name) ?? [...values].filter(([key]) => key === name || key.startsWith(prefix));
  seriesByName.set(values, known.set(name, series));
  return series;
}

/** Sums a metric over all its series, or over the series that contain `label`. Returns null if it is absent. */
export function total(values: Values | null, name: string, label = ""): number | null {
  let sum: number | null = null;
  for (const [key, value] of values ? seriesOf(values, name) : []) {
    if (key === name || key.includes(label)) {
      sum = (sum ?? 0) + value;
    }
  }
  return sum;
}

/** Returns the upper bound, in seconds, of the bucket that holds the quantile between two samples. */
export function quantile(before: Values, now: Values, name: string, fraction: number): number | null {
  const counts = new Map<number, number>(); // cumulative count per bound, summed over all labels
  for (const [key, value] of seriesOf(now, `${name}_bucket`)) {
    const bound = /le="([^"]+)"/.exec(key)?.[1];
    if (bound) {
      const seconds = bound === "+Inf" ? Number.POSITIVE_INFINITY : Number(bound);
      counts.set(seconds, (counts.get(seconds) ?? 0) + value - (before.get(key) ?? 0));
    }
  }
  const buckets = [...counts].sort(([a], [b]) => a - b);
  const all = buckets.at(-1)?.[1] ?? 0;
  return all > 0 ? (buckets.find(([, count]) => count >= fraction * all)?.[0] ?? null) : null;
}

export function maxReaderLag(values: Values | null): number | null {
  const lags = [...(values ?? [])].filter(([key]) => key.startsWith("lockstep_event_ring_lag_bytes"));
  return lags.length > 0 ? Math.max(...lags.map(([, value]) => value)) : null;
}
