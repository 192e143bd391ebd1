// Polls /metrics of the page's own node once a second. An unreachable node leaves a gap, never a zero.
import { markChanged } from "../../common/changes.ts";
import type { LoadState } from "../../common/resource.ts";

const INTERVAL_MS = 1_000;
const TIMEOUT_MS = 15_000;
export const MAX_SAMPLES = 120;

type Values = Map<string, number>;

interface Sample {
  time: number;
  values: Values | null; // null if the node did not respond
}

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

class Metrics {
  samples: Sample[] = [];

  get now(): Values | null {
    return this.samples.at(-1)?.values ?? null;
  }

  get state(): LoadState {
    return this.now ? "ready" : this.samples.length === 0 ? "loading" : "failed";
  }

  start(): void {
    void this.poll();
  }

  /** The rate per second between consecutive samples. A restart resets the counter and leaves a gap. */
  rates(name: string, label = ""): (number | null)[] {
    return this.pairs((before, now, seconds) => {
      const [from, to] = [total(before, name, label), total(now, name, label)];
      return from === null || to === null || to < from ? null : (to - from) / seconds;
    });
  }

  levels(name: string, label = ""): (number | null)[] {
    return this.samples.map(({ values }) => total(values, name, label));
  }

  quantiles(name: string, fraction: number): (number | null)[] {
    return this.pairs((before, now) => quantile(before, now, name, fraction));
  }

  private pairs(value: (before: Values, now: Values, seconds: number) => number | null): (number | null)[] {
    return this.samples.slice(1).map(({ time, values }, index) => {
      const before = this.samples[index] as Sample;
      return before.values && values ? value(before.values, values, (time - before.time) / 1_000) : null;
    });
  }

  private async poll(): Promise<void> {
    const time = performance.now();
    let values: Values | null = null;
    try {
      const response = await fetch("/metrics", { signal: AbortSignal.timeout(TIMEOUT_MS) });
      values = response.ok ? parseMetrics(await response.text()) : null;
    } catch {
      // the plot shows a gap
    }
    this.samples.push({ time, values });
    this.samples.splice(0, this.samples.length - MAX_SAMPLES);
    markChanged("metrics");
    window.setTimeout(() => void this.poll(), Math.max(0, INTERVAL_MS - (performance.now() - time)));
  }
}

export const metrics = new Metrics();
