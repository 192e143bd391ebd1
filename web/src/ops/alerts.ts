// The alerts that one node's metrics can show. Limits and remedies are those of deploy/alerts.yml.

import type { OpsWord } from "./i18n.ts";
import { measures, slowestReader, total } from "./metrics.ts";
import { nodes } from "./nodes.ts";

export interface Rule {
  word: OpsWord;
  help: OpsWord;
  /** What is shown; null: the node does not answer. */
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

/** Those that this node measures, the firing ones first. */
export function rulesNow(): Rule[] {
  const { now } = measures;
  const level = (name: string) => total(now, name);
  const rate = (name: string) => measures.rates(name).at(-1) ?? null;
  const rule = (
    word: OpsWord,
    help: OpsWord,
    value: number | null,
    limit: number,
    write: (value: number) => string,
    sign = "≤",
  ): Rule => ({
    word,
    help,
    value: value === null ? null : write(value),
    limit: `${sign} ${write(limit)}`,
    fires: value !== null && (sign === "≤" ? value > limit : value < limit),
  });
  const yes = (word: OpsWord, help: OpsWord, name: string): Rule => {
    const value = level(name);
    return {
      word,
      help,
      value: value === null ? null : value === 0 ? "✓" : "✕",
      limit: "",
      fires: value === 1,
    };
  };
  const sum = (one: number | null, other: number | null) => (one === null ? other : one + (other ?? 0));
  const up = nodes.all.filter(({ status }) => status).length;
  const behind =
    (level("lockstep_log_committed_position") ?? 0) - (level("lockstep_log_applied_position") ?? 0);
  const ends = level("lockstep_web_tls_certificate_expires_seconds");
  const free = diskFree();
  const milliseconds = (value: number) => `${(value * 1_000).toFixed(0)} ms`;
  const aSecond = (value: number) => `${value.toFixed(1)} /s`;
  const whole = (value: number) => value.toFixed(0);
  const clock = level("lockstep_clock_offset_seconds");
  return [
    rule("ruleNodes", "helpNodes", nodes.hasAsked ? up : null, nodes.all.length, whole, "≥"),
    yes("ruleLog", "helpLog", "lockstep_log_storage_failed"),
    yes("ruleAudit", "helpAudit", "lockstep_audit_problem"),
    yes("ruleHistory", "helpHistory", "lockstep_history_problem"),
    rule("ruleDisk", "helpDisk", free, 0.05, (part) => `${(part * 100).toFixed(0)} %`, "≥"),
    rule("ruleEngine", "helpEngine", now && behind, 8 * MIB, bytes),
    rule("ruleReaders", "helpReaders", slowestReader(now), 32 * MIB, bytes),
    rule(
      "ruleBusy",
      "helpBusy",
      sum(rate("lockstep_gateway_back_pressured_total"), rate("lockstep_binance_back_pressured_total")),
      0,
      aSecond,
    ),
    rule(
      "ruleSlow",
      "helpSlow",
      sum(rate("lockstep_gateway_slow_consumers_total"), rate("lockstep_web_slow_consumers_total")),
      0.1,
      aSecond,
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
      "ruleCertificate",
      "helpCertificate",
      ends ? (ends - Date.now() / 1_000) / 86_400 : null,
      14,
      (days) => `${days.toFixed(0)} d`,
      "≥",
    ),
  ]
    .filter(({ value }) => value !== null || now === null)
    .sort((a, b) => Number(b.fires) - Number(a.fires));
}

function diskFree(): number | null {
  const free = total(measures.now, "lockstep_data_disk_free_bytes");
  const size = total(measures.now, "lockstep_data_disk_size_bytes");
  return free === null || !size ? null : free / size;
}

/** What is used of everything that has a limit, the fullest first. */
export function roomNow(): { name: string; used: number; size: number; isBytes: boolean }[] {
  const { now } = measures;
  const rooms = [];
  const size = total(now, "lockstep_data_disk_size_bytes");
  if (size) {
    const used = size - (total(now, "lockstep_data_disk_free_bytes") ?? 0);
    rooms.push({ name: "disk", used, size, isBytes: true });
  }
  for (const name of ["accounts", "symbols", "orders", "account_symbols", "requests", "price_levels"]) {
    const most = total(now, "lockstep_engine_pool_size", `"${name}"`);
    if (most) {
      const used = total(now, "lockstep_engine_pool_used", `"${name}"`) ?? 0;
      rooms.push({ name, used, size: most, isBytes: false });
    }
  }
  return rooms.sort((a, b) => b.used / b.size - a.used / a.size);
}
