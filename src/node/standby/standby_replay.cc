#include "node/standby/standby_replay.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <string>
#include <string_view>

#include "base/logging.h"
#include "base/state_machine.h"
#include "base/status.h"
#include "base/time_units.h"
#include "node/cluster/cluster_identity.h"
#include "node/standby/standby_log.h"
#include "recovery/backup/log_chunk.h"
#include "recovery/replay/replayer.h"

namespace lockstep {
namespace {

// The member that supplied a digest may be the one that has diverged. Such a member stops within a
// second or two, so only a longer disagreement proves the standby wrong.
constexpr int kMismatchesOfDivergence = 3;
constexpr std::int64_t kDivergenceNs = 5 * kNsPerSecond;

Status JudgeDigest(const LogMoment& at, std::uint64_t own, std::uint64_t theirs,
                   StandbyProgress& progress) {
  if (own == theirs) {
    progress.verified_position = at.position;
    progress.mismatches = 0;
  } else if (++progress.mismatches == 1) {
    progress.mismatch_time_ns = at.time_ns;
    LogWarning("standby", "the digest at position {} is {:016x} here, {:016x} on a member",
               at.position, own, theirs);
  } else if (progress.mismatches >= kMismatchesOfDivergence &&
             at.time_ns - progress.mismatch_time_ns >= kDivergenceNs) {
    return {StatusCode::kCorruption,
            fmt::format("divergence at position {}: the standby's state differs from the cluster's",
                        at.position)};
  }
  return Status::Ok();
}

}  // namespace

Status ApplyChunk(const LogChunk& chunk, StateMachine& state, StandbyProgress& progress) {
  Replayer replayer(state, {.position = progress.position, .time_ns = progress.time_ns});
  Status verdict;
  const auto judge = [&](std::uint64_t own, std::uint64_t theirs) {
    verdict = JudgeDigest(replayer.moment(), own, theirs, progress);
  };
  LOCKSTEP_RETURN_IF_ERROR(replayer.Replay(ChunkSource(chunk), {}, judge));
  progress.position = replayer.moment().position;
  progress.time_ns = replayer.moment().time_ns;
  progress.digest = state.Digest();
  progress.log_end = std::max(progress.log_end, chunk.header().to);
  progress.committed = std::max(progress.committed, chunk.header().committed);
  return verdict;
}

Result<StandbyProgress> ReplayStandby(const std::string& data_directory, StateMachine& state) {
  if (!IsStandbyDirectory(data_directory)) {
    return Error(StatusCode::kNotFound, data_directory + " does not hold a standby's data");
  }
  Replayer replayer(state);
  const auto warn = [](std::string_view text) { LogWarning("standby", "{}", text); };
  LOCKSTEP_ASSIGN_OR_RETURN(const auto snapshot, replayer.LoadNewestSnapshot(data_directory, warn));
  StandbyProgress progress = {
      .cluster_id = std::strtoull(ClusterIdentity(data_directory).id().c_str(), nullptr, 16),
      .position = snapshot.position,
      .time_ns = replayer.moment().time_ns,
      .digest = state.Digest(),
      .log_end = snapshot.position,
      .committed = snapshot.position,
      .loaded_snapshot = snapshot.position};
  LOCKSTEP_RETURN_IF_ERROR(
      ReadStandbyLog(data_directory, snapshot.position, [&](const LogChunk& chunk) {
        if (progress.cluster_id != 0 && progress.cluster_id != chunk.header().cluster_id) {
          return Status(StatusCode::kCorruption,
                        StandbyLogDirectory(data_directory) + " has the log of another cluster");
        }
        progress.cluster_id = chunk.header().cluster_id;
        return ApplyChunk(chunk, state, progress);
      }));
  return progress;
}

}  // namespace lockstep
