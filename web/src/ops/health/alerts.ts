// The alerts that one node's metrics can raise. Thresholds and remedies match deploy/alerts.yml.

import type { OpsTextKey } from "../i18n.ts";
import { maxReaderLag, total } from "./metric_values.ts";
import { metrics } from "./metrics.ts";
import { nodes } from "./nodes.ts";

export interface Alert {
  textKey: OpsTextKey;
  help: OpsTextKey;
  /** The formatted value; null if the node does not respond. */
  value: string | null;
  limit: string;
  fires: boolean;
}

const MIB = 2 ** 20;

export function bytes(count: number): string {
  const units = ["B", "KiB", "MiB", "GiB", "TiB"];
  const step = count < 1 ? 0 : Math.min(units.length - 1, Math.floor(Math.log2(count) / 10));
  const value = count / 1024 ** step;
  return `${value < 10 && step > 0 ? value.toFixed(1) : value.toFixed(0)} ${units[step]}`;
}

/** Returns the alerts that this node has metrics for, firing alerts first. */
export function currentAlerts(): Alert[] {
  const { now } = metrics;
  const level = (name: string) => total(now, name);
  const rate = (name: string) => metrics.rates(name).at(-1) ?? null;
  const rule = (
    textKey: OpsTextKey,
    help: OpsTextKey,
    value: number | null,
    limit: number,
    format: (value: number) => string,
    sign = "≤",
  ): Alert => ({
    textKey,
    help,
    value: value === null ? null : format(value),
    limit: `${sign} ${format(limit)}`,
    fires: value !== null && (sign === "≤" ? value > limit : value < limit),
  });
  const flag = (textKey: OpsTextKey, help: OpsTextKey, name: string): Alert => {
    const value = level(name);
    return {
      textKey,
      help,
      value: value === null ? null : value === 0 ? "✓" : "✕",
      limit: "",
      fires: value === 1,
    };
  };
  const sum = (a: number | null, b: number | null) => (a === null ? b : a + (b ?? 0));
  const up = nodes.all.filter(({ status }) => status).length;
  const behind =
    (level("lockstep_log_committed_position") ?? 0) - (level("lockstep_log_applied_position") ?? 0);
  const expiresAt = level("lockstep_web_tls_certificate_expires_seconds");
  const goneBackAt = level("lockstep_key_feed_gone_back_timestamp_seconds");
  const free = diskFree();
  const milliseconds = (value: number) => `${(value * 1_000).toFixed(0)} ms`;
  const perSecond = (value: number) => `${value.toFixed(1)} /s`;
  const integer = (value: number) => value.toFixed(0);
  const clock = level("lockstep_clock_offset_seconds");
  return [
    rule("ruleNodes", "helpNodes", nodes.hasPolled ? up : null, nodes.all.length, integer, "≥"),
    flag("ruleLog", "helpLog", "lockstep_log_storage_failed"),
    flag("ruleAudit", "helpAudit", "lockstep_audit_problem"),
    flag("ruleHistory", "helpHistory", "lockstep_history_problem"),
    rule("ruleDisk", "helpDisk", free, 0.05, (part) => `${(part * 100).toFixed(0)} %`, "≥"),
    rule("ruleEngine", "helpEngine", now && behind, 8 * MIB, bytes),
    rule("ruleReaders", "helpReaders", maxReaderLag(now), 32 * MIB, bytes),
    rule(
      "ruleBusy",
      "helpBusy",
      sum(rate("lockstep_gateway_back_pressured_total"), rate("lockstep_binance_back_pressured_total")),
      0,
      perSecond,
    ),
    rule(
      "ruleSlow",
      "helpSlow",
      sum(rate("lockstep_gateway_slow_consumers_total"), rate("lockstep_web_slow_consumers_total")),
      0.1,
      perSecond,
    ),
    rule("ruleClock", "helpClock", clock === null ? null : Math.abs(clock), 0.25, milliseconds),
    rule("ruleSnapshot", "helpSnapshot", level("lockstep_snapshot_pause_max_seconds"), 0.05, milliseconds),
    rule(
      "ruleKeys",
      "helpKeys",
      level("lockstep_key_feed_age_seconds"),
      5,
      (value) => `${value.toFixed(1)} s`,
    ),
    rule(
      "ruleAuthStore",
      "helpAuthStore",
      goneBackAt ? (Date.now() / 1_000 - goneBackAt) / 3_600 : null,
      1,
      (hours) => `${hours.toFixed(1)} h`,
      "≥",
    ),
    rule(
      "ruleCertificate",
      "helpCertificate",
      expiresAt ? (expiresAt - Date.now() / 1_000) / 86_400 : null,
      14,
      (days) => `${days.toFixed(0)} d`,
      "≥",
    ),
  ]
    .filter(({ value }) => value !== null || now === null)
    .sort((a, b) => Number(b.fires) - Number(a.fires));
}

function diskFree(): number | null {
  const free = total(metrics.now, "lockstep_data_disk_free_bytes");
  const size = total(metrics.now, "lockstep_data_disk_size_bytes");
  return free === null || !size ? null : free / size;
}

/** Returns the usage of each limited resource, fullest first. */
export function currentCapacity(): { name: string; used: number; size: number; isBytes: boolean }[] {
  const { now } = metrics;
  const resources = [];
  const size = total(now, "lockstep_data_disk_size_bytes");
  if (size) {
    const used = size - (total(now, "lockstep_data_disk_free_bytes") ?? 0);
    resources.push({ name: "disk", used, size, isBytes: true });
  }
  for (const name of ["accounts", "symbols", "orders", "account_symbols", "requests", "price_levels"]) {
    const max = total(now, "lockstep_engine_pool_size", `"${name}"`);
    if (max) {
      const used = total(now, "lockstep_engine_pool_used", `"${name}"`) ?? 0;
      resources.push({ name, used, size: max, isBytes: false });
    }
  }
  return resources.sort((a, b) => b.used / b.size - a.used / a.size);
}
