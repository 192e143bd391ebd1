#include "apps/inspect/cut_search.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <optional>
#include <span>
#include <vector>

#include "apps/inspect/inspect_output.h"
#include "apps/inspect/past_state.h"
#include "base/time_units.h"
#include "engine/matching_engine.h"

namespace lockstep {
namespace {

constexpr int kMaxCutSteps = 100;
constexpr std::int64_t kFirstCutStepNs = 250 * kNsPerUs;
// How far before the end of the shortest log each further attempt starts.
constexpr std::array<std::int64_t, 4> kCutSetbacksNs = {0, kNsPerSecond, 10 * kNsPerSecond,
                                                        kNsPerMinute};

Status CheckDistinct(std::span<const ClusterSource> sources) {
  for (std::size_t i = 0; i < sources.size(); ++i) {
    for (const ClusterSource& other : sources.first(i)) {
      const PastState& state = *sources[i].state;
      if (state.moment().position != 0 && state.moment().time_ns == other.state->moment().time_ns &&
          state.engine().Digest() == other.state->engine().Digest()) {
        return {StatusCode::kInvalidArgument, other.name + " and " + sources[i].name +
                                                  " are the same cluster: give one node of each"};
      }
    }
  }
  return Status::Ok();
}

// Fills `cut`, and returns the lag that it could not resolve.
Result<std::optional<CutLag>> SearchForward(std::span<const ClusterSource> sources,
                                            const LogMoment& moment,
                                            std::vector<ClusterSheet>& cut) {
  cut.clear();
  for (const ClusterSource& source : sources) {
    LOCKSTEP_RETURN_IF_ERROR(source.state->MoveTo(moment));
    cut.push_back(source.state->ReadSheet(source.name));
  }
  LOCKSTEP_RETURN_IF_ERROR(CheckDistinct(sources));
  std::vector<LogMoment> moments(sources.size(), moment);
  std::size_t previous = sources.size();
  std::int64_t step_ns = 0;
  for (int steps = 0;; ++steps) {
    auto lag = FindLag(cut);
    if (!lag || !*lag || steps == kMaxCutSteps || moment.time_ns == INT64_MAX) {
      return lag;
    }
    const std::size_t index = (*lag)->cluster;
    PastState& state = *sources[index].state;
    const std::int64_t position = state.moment().position;
    step_ns = index == previous ? std::min(2 * step_ns, kNsPerSecond) : kFirstCutStepNs;
    previous = index;
    moments[index].time_ns += step_ns;
    LOCKSTEP_RETURN_IF_ERROR(state.MoveTo(moments[index]));
    if (state.moment().position != position) {
      cut[index] = state.ReadSheet(sources[index].name);
    } else if (state.is_at_end()) {
      return lag;
    }
  }
}

}  // namespace

Result<std::vector<ClusterSheet>> FindCut(std::span<const ClusterSource> sources,
                                          LogMoment moment) {
  std::vector<ClusterSheet> cut;
  for (std::size_t attempt = 0;; ++attempt) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto lag, SearchForward(sources, moment, cut));
    if (!lag) {
      return cut;
    }
    const ClusterSource& behind = sources[lag->cluster];
    PrintInspectNote(behind.Label() + "at " + MomentText(behind.state->moment()) + ", " +
                     lag->reason);
    if (behind.state->engine().Timeline().money_waits != 0) {
      return Error(StatusCode::kCorruption,
                   behind.Label() + "the log has lost entries: run `lockstep admin reconcile`");
    }
    if (attempt == kCutSetbacksNs.size()) {
      break;
    }
    moment.time_ns =
        std::min(moment.time_ns, behind.state->moment().time_ns) - kCutSetbacksNs[attempt];
    if (!std::ranges::all_of(sources, [&](const ClusterSource& source) {
          return moment.Includes(source.state->earliest());
        })) {
      break;
    }
    PrintInspectNote("trying an earlier time");
  }
  return Error(StatusCode::kUnavailable,
               "the logs have no consistent cut near this time: check the clusters' names, and use "
               "nodes that are up to date");
}

}  // namespace lockstep
