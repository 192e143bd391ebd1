#include "engine/state/timeline_tables.h"

#include <algorithm>
#include <span>

#include "engine/memory/hash.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kRunsKept = TimelineView::kMaxRuns;
// Set in the number of runs of a snapshot that ends with breaks.
constexpr std::uint64_t kHasBreaks = std::uint64_t{1} << 63U;

std::uint32_t MaxRepairs(const EngineLimits& engine_limits) {
  return engine_limits.crossings_kept / 4;
}

}  // namespace

TimelineTables::TimelineTables(const EngineLimits& engine_limits)
    : arena_(CrossingJournal::ArenaBytes(engine_limits) +
                 decltype(closed_markets)::ArenaBytes(engine_limits.max_symbols) +
                 decltype(suspended_terms)::ArenaBytes(engine_limits.max_accounts) +
                 2 * decltype(shortfalls)::ArenaBytes(MaxRepairs(engine_limits)) +
                 decltype(runs_)::ArenaBytes(kRunsKept) + decltype(breaks_)::ArenaBytes(kRunsKept),
             false),
      max_repairs(MaxRepairs(engine_limits)),
      crossings(arena_, engine_limits),
      closed_markets(arena_, engine_limits.max_symbols, engine_limits.hash_seed),
      suspended_terms(arena_, engine_limits.max_accounts, engine_limits.hash_seed),
      shortfalls(arena_, max_repairs, engine_limits.hash_seed),
      payouts(arena_, max_repairs, engine_limits.hash_seed),
      runs_(arena_, kRunsKept, engine_limits.hash_seed),
      breaks_(arena_, kRunsKept, engine_limits.hash_seed) {}

TimelineView TimelineTables::View() const {
  const auto runs = runs_.rows();
  TimelineView view{
      .state = current, .dropped_runs = total_runs_ - runs.size(), .run_count = runs.size()};
  for (std::uint64_t i = 0; i < runs.size(); ++i) {
    view.run_slots[i] = runs[(view.dropped_runs + i) % kRunsKept].value;
  }
  std::ranges::transform(breaks_.rows(), view.breaks.begin(),
                         [](const auto& row) { return row.value; });
  return view;
}

void TimelineTables::AddBreak(const LogBreak& added) {
  const auto rows = breaks_.rows();
  const auto oldest =
      std::ranges::min_element(rows, {}, [](const auto& row) { return row.value.after_ns; });
  breaks_.Put(rows.size() < kRunsKept ? TableKey{rows.size()} : oldest->key, added);
}

void TimelineTables::AddRun(const LogRun& run) { runs_.Put({total_runs_++ % kRunsKept}, run); }

LogRun TimelineTables::NewestRun() const {
  return total_runs_ == 0 ? LogRun() : runs_.rows()[(total_runs_ - 1) % kRunsKept].value;
}

std::uint64_t TimelineTables::Digest() const {
  return MixWords<sizeof(current)>(total_runs_, &current) +
         Mix(crossings.Digest(), closed_markets.digest(), suspended_terms.digest()) +
         Mix(shortfalls.digest(), payouts.digest(), runs_.digest()) +
         (breaks_.rows().empty() ? 0 : breaks_.digest());
}

bool TimelineTables::Write(SnapshotWriter& writer) const {
  static_assert(sizeof(current) == 64);
  const bool has_breaks = !breaks_.rows().empty();
  const std::uint64_t runs = total_runs_ | (has_breaks ? kHasBreaks : 0);
  return writer.Write(std::as_bytes(std::span(&current, 1))) &&
         writer.Write(std::as_bytes(std::span(&runs, 1))) && runs_.Write(writer) &&
         crossings.Write(writer) && closed_markets.Write(writer) && suspended_terms.Write(writer) &&
         shortfalls.Write(writer) && payouts.Write(writer) &&
         (!has_breaks || breaks_.Write(writer));
}

Status TimelineTables::Read(SnapshotReader& reader, const EngineLimits& engine_limits) {
  LOCKSTEP_RETURN_IF_ERROR(reader.Read(std::as_writable_bytes(std::span(&current, 1))));
  LOCKSTEP_RETURN_IF_ERROR(reader.Read(std::as_writable_bytes(std::span(&total_runs_, 1))));
  const bool has_breaks = (total_runs_ & kHasBreaks) != 0;
  total_runs_ &= ~kHasBreaks;
  LOCKSTEP_RETURN_IF_ERROR(runs_.Read(reader, kRunsKept));
  if (runs_.rows().size() != std::min<std::uint64_t>(total_runs_, kRunsKept)) {
    return {StatusCode::kCorruption, "engine snapshot: invalid runs"};
  }
  LOCKSTEP_RETURN_IF_ERROR(crossings.Read(reader));
  LOCKSTEP_RETURN_IF_ERROR(closed_markets.Read(reader, engine_limits.max_symbols));
  LOCKSTEP_RETURN_IF_ERROR(suspended_terms.Read(reader, engine_limits.max_accounts));
  LOCKSTEP_RETURN_IF_ERROR(shortfalls.Read(reader, max_repairs));
  LOCKSTEP_RETURN_IF_ERROR(payouts.Read(reader, max_repairs));
  return has_breaks ? breaks_.Read(reader, kRunsKept) : Status::Ok();
}

}  // namespace lockstep
