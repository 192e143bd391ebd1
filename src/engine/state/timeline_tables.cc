#include "engine/state/timeline_tables.h"

#include <algorithm>
#include <span>

#include "engine/memory/hash.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kRunsKept = TimelineView::kMaxRuns;

std::uint32_t MaxRepairs(const EngineLimits& engine_limits) {
  return engine_limits.crossings_kept / 4;
}

}  // namespace

TimelineTables::TimelineTables(const EngineLimits& engine_limits)
    : arena_(CrossingJournal::ArenaBytes(engine_limits) +
                 decltype(closed_markets)::ArenaBytes(engine_limits.max_symbols) +
                 decltype(suspended_terms)::ArenaBytes(engine_limits.max_accounts) +
                 2 * decltype(shortfalls)::ArenaBytes(MaxRepairs(engine_limits)) +
                 decltype(runs_)::ArenaBytes(kRunsKept),
             false),
      max_repairs(MaxRepairs(engine_limits)),
      crossings(arena_, engine_limits),
      closed_markets(arena_, engine_limits.max_symbols, engine_limits.hash_seed),
      suspended_terms(arena_, engine_limits.max_accounts, engine_limits.hash_seed),
      shortfalls(arena_, max_repairs, engine_limits.hash_seed),
      payouts(arena_, max_repairs, engine_limits.hash_seed),
      runs_(arena_, kRunsKept, engine_limits.hash_seed) {}

TimelineView TimelineTables::View() const {
  const auto runs = runs_.rows();
  TimelineView view{
      .state = current, .dropped_runs = total_runs_ - runs.size(), .run_count = runs.size()};
  for (std::uint64_t i = 0; i < runs.size(); ++i) {
    view.run_slots[i] = runs[(view.dropped_runs + i) % kRunsKept].value;
  }
  return view;
}

void TimelineTables::AddRun(const LogRun& run) { runs_.Put({total_runs_++ % kRunsKept}, run); }

LogRun TimelineTables::NewestRun() const {
  return total_runs_ == 0 ? LogRun() : runs_.rows()[(total_runs_ - 1) % kRunsKept].value;
}

std::uint64_t TimelineTables::Digest() const {
  return MixWords<sizeof(current)>(total_runs_, &current) +
         Mix(crossings.Digest(), closed_markets.digest(), suspended_terms.digest()) +
         Mix(shortfalls.digest(), payouts.digest(), runs_.digest());
}

bool TimelineTables::Write(SnapshotWriter& writer) const {
  static_assert(sizeof(current) == 64);
  return writer.Write(std::as_bytes(std::span(&current, 1))) &&
         writer.Write(std::as_bytes(std::span(&total_runs_, 1))) && runs_.Write(writer) &&
         crossings.Write(writer) && closed_markets.Write(writer) && suspended_terms.Write(writer) &&
         shortfalls.Write(writer) && payouts.Write(writer);
}

Status TimelineTables::Read(SnapshotReader& reader, const EngineLimits& engine_limits) {
  LOCKSTEP_RETURN_IF_ERROR(reader.Read(std::as_writable_bytes(std::span(&current, 1))));
  LOCKSTEP_RETURN_IF_ERROR(reader.Read(std::as_writable_bytes(std::span(&total_runs_, 1))));
  LOCKSTEP_RETURN_IF_ERROR(runs_.Read(reader, kRunsKept));
  if (runs_.rows().size() != std::min<std::uint64_t>(total_runs_, kRunsKept)) {
    return {StatusCode::kCorruption, "engine snapshot: invalid runs"};
  }
  LOCKSTEP_RETURN_IF_ERROR(crossings.Read(reader));
  LOCKSTEP_RETURN_IF_ERROR(closed_markets.Read(reader, engine_limits.max_symbols));
  LOCKSTEP_RETURN_IF_ERROR(suspended_terms.Read(reader, engine_limits.max_accounts));
  LOCKSTEP_RETURN_IF_ERROR(shortfalls.Read(reader, max_repairs));
  return payouts.Read(reader, max_repairs);
}

}  // namespace lockstep
