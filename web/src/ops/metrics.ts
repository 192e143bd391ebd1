// What /metrics of the page's own node says, once a second. A node that is away leaves a gap, never a zero.
import { change } from "../common/changes.ts";

const INTERVAL_MS = 1_000;
export const KEPT = 120;

type Values = Map<string, number>;

interface Sample {
  time: number;
  values: Values | null; // null: no answer
}

/** Each line is `name value` or `name{label="…"} value`. */
export function readMetrics(text: string): Values {
  const values: Values = new Map();
  for (const line of text.split("\n")) {
    const end = line.lastIndexOf(" ");
    if (end > 0 && !line.startsWith("#")) {
      values.set(line.slice(0, end), Number(line.slice(end + 1)));
    }
  }
  return values;
}

/** The sum of a metric over its labels; only those with `label`, if it is given. Null: there is no such metric. */
export function total(values: Values | null, name: string, label = ""): number | null {
  let sum: number | null = null;
  for (const [key, value] of values ?? []) {
    if (key === name || (key.startsWith(`${name}{`) && key.includes(label))) {
      sum = (sum ?? 0) + value;
    }
  }
  return sum;
}

/** The bound of the bucket that has the given part of all values between two samples, in seconds. */
export function quantile(before: Values, now: Values, name: string, part: number): number | null {
  const counts = new Map<number, number>(); // up to each bound, for all labels together
  for (const [key, value] of now) {
    const bound = key.startsWith(`${name}_bucket{`) ? /le="([^"]+)"/.exec(key)?.[1] : undefined;
    if (bound) {
      const seconds = bound === "+Inf" ? Number.POSITIVE_INFINITY : Number(bound);
      counts.set(seconds, (counts.get(seconds) ?? 0) + value - (before.get(key) ?? 0));
    }
  }
  const buckets = [...counts].sort(([a], [b]) => a - b);
  const all = buckets.at(-1)?.[1] ?? 0;
  return all > 0 ? (buckets.find(([, count]) => count >= part * all)?.[0] ?? null) : null;
}

export function slowestReader(values: Values | null): number | null {
  const lags = [...(values ?? [])].filter(([key]) => key.startsWith("lockstep_event_ring_lag_bytes"));
  return lags.length > 0 ? Math.max(...lags.map(([, value]) => value)) : null;
}

class Measures {
  samples: Sample[] = [];

  get now(): Values | null {
    return this.samples.at(-1)?.values ?? null;
  }

  start(): void {
    void this.ask();
  }

  /** Growth in a second, for each pair of samples. A restart, which begins at zero, is a gap. */
  rates(name: string, label = ""): (number | null)[] {
    return this.pairs((before, now, seconds) => {
      const [from, to] = [total(before, name, label), total(now, name, label)];
      return from === null || to === null || to < from ? null : (to - from) / seconds;
    });
  }

  levels(name: string, label = ""): (number | null)[] {
    return this.samples.map(({ values }) => total(values, name, label));
  }

  quantiles(name: string, part: number): (number | null)[] {
    return this.pairs((before, now) => quantile(before, now, name, part));
  }

  private pairs(value: (before: Values, now: Values, seconds: number) => number | null): (number | null)[] {
    return this.samples.slice(1).map(({ time, values }, at) => {
      const before = this.samples[at] as Sample;
      return before.values && values ? value(before.values, values, (time - before.time) / 1_000) : null;
    });
  }

  private async ask(): Promise<void> {
    const time = performance.now();
    let values: Values | null = null;
    try {
      const answer = await fetch("/metrics", { signal: AbortSignal.timeout(2 * INTERVAL_MS) });
      values = answer.ok ? readMetrics(await answer.text()) : null;
    } catch {
      // the gap says it
    }
    this.samples.push({ time, values });
    this.samples.splice(0, this.samples.length - KEPT);
    change("measures");
    window.setTimeout(() => void this.ask(), Math.max(0, INTERVAL_MS - (performance.now() - time)));
  }
}

export const measures = new Measures();
