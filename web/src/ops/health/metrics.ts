// Polls /metrics of the page's own node once a second. An unreachable node leaves a gap, never a zero.
import { markChanged } from "../../common/changes.ts";
import type { LoadState } from "../../common/resource.ts";
import { operator } from "../admin/operator.ts";
import { parseMetrics, quantile, total, type Values } from "./metric_values.ts";
import { nodes } from "./nodes.ts";

const INTERVAL_MS = 1_000;
const TIMEOUT_MS = 15_000;
export const MAX_SAMPLES = 120;

interface Sample {
  time: number;
  values: Values | null; // null if the node did not respond
}

class Metrics {
  samples: Sample[] = [];
  /** The node serves metrics to this address only with an operator's key. */
  private needsKey = false;

  get needsLogin(): boolean {
    return this.needsKey && !operator.profile;
  }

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

  private async fetchValues(): Promise<Values | null> {
    if (!this.needsKey) {
      const response = await fetch("/metrics", { signal: AbortSignal.timeout(TIMEOUT_MS) });
      this.needsKey = response.status === 403;
      return response.ok ? parseMetrics(await response.text()) : null;
    }
    const own = nodes.all.find(({ address }) => address === location.origin);
    return operator.profile ? parseMetrics((await operator.send("GET", "/metrics", {}, own)).text) : null;
  }

  private async poll(): Promise<void> {
    const time = performance.now();
    let values: Values | null = null;
    try {
      values = await this.fetchValues();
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
