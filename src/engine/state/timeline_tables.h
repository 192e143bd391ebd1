// The replicated state of timelines: "Timelines" in docs/reference/matching.md. The tables have
// their own memory, which an engine reserves for its first crossing or TimelineStep.
#pragma once

#include <cstdint>

#include "base/state_machine.h"
#include "base/status.h"
#include "engine/config/engine_limits.h"
#include "engine/memory/arena.h"
#include "engine/memory/keyed_table.h"
#include "engine/state/crossing_journal.h"
#include "protocol/timeline/timeline.h"

namespace lockstep {

// A contract's order ids must stay below 10^12, so they jump by only one id per this many µs.
inline constexpr std::uint64_t kMicrosecondsPerContractOrder = 10'000;

class TimelineTables {
  Arena arena_;

 public:
  explicit TimelineTables(const EngineLimits& engine_limits);

  [[nodiscard]] TimelineView View() const;
  // Drops the oldest run if there is no room.
  void AddRun(const LogRun& run);
  [[nodiscard]] LogRun NewestRun() const;
  // Replaces the oldest break if there is no room.
  void AddBreak(const LogBreak& added);

  [[nodiscard]] std::uint64_t Digest() const;
  [[nodiscard]] bool Write(SnapshotWriter& writer) const;
  [[nodiscard]] Status Read(SnapshotReader& reader, const EngineLimits& engine_limits);

  TimelineState current;
  const std::uint32_t max_repairs;  // the capacity of `shortfalls` and of `payouts`
  CrossingJournal crossings;
  KeyedTable<std::uint64_t, 1> closed_markets;   // symbol id; its earlier TradingStatus
  KeyedTable<std::uint64_t, 1> suspended_terms;  // NetworkKey(asset); 1
  KeyedTable<std::int64_t, 1> shortfalls;        // account, asset; a positive amount
  KeyedTable<std::int64_t, 1> payouts;           // withdrawal, account; its amount

 private:
  std::uint64_t total_runs_ = 0;
  KeyedTable<LogRun, 1> runs_;      // the run's serial number, modulo kMaxRuns
  KeyedTable<LogBreak, 1> breaks_;  // a place; snapshots and digests omit an empty table
};

}  // namespace lockstep
