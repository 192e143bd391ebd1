#include "node/standby/standby_replay.h"

#include <fmt/core.h>

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <expected>
#include <string>

#include "backup/shipping/log_chunk.h"
#include "base/os/data_directory.h"
#include "base/state_machine.h"
#include "base/status.h"
#include "base/time_units.h"
#include "node/cluster/cluster_identity.h"
#include "node/standby/standby_log.h"
#include "sequencer/snapshot_store.h"

namespace lockstep {
namespace {

// The member that supplied a digest may be the one that has diverged. Such a member stops within a
// second or two, so only a longer disagreement proves the standby wrong.
constexpr int kMismatchesOfDivergence = 3;
constexpr std::int64_t kDivergenceNs = 5 * kNsPerSecond;

// Returns false if the standby has diverged.
bool CompareDigest(std::uint64_t own, std::uint64_t theirs, StandbyProgress& progress) {
  if (own == theirs) {
    progress.verified_position = progress.position;
    progress.mismatches = 0;
  } else if (++progress.mismatches == 1) {
    progress.mismatch_time_ns = progress.time_ns;
    ReportStandby(fmt::format("the digest at position {} is {:016x} here, {:016x} on a member",
                              progress.position, own, theirs));
  }
  return progress.mismatches < kMismatchesOfDivergence ||
         progress.time_ns - progress.mismatch_time_ns < kDivergenceNs;
}

}  // namespace

Status ApplyChunk(const LogChunk& chunk, StateMachine& state, StandbyProgress& progress) {
  const LogChunkHeader& header = chunk.header();
  bool has_diverged = false;
  LOCKSTEP_RETURN_IF_ERROR(chunk.Visit([&](const LogEntry& entry) {
    progress.time_ns = std::max(progress.time_ns, entry.time_ns);
    if (entry.position <= progress.position) {
      return;
    }
    state.Apply(entry.position, entry.time_ns, entry.bytes);
    progress.position = entry.position;
    if (entry.position == header.digest_position) {
      has_diverged = !CompareDigest(state.Digest(), header.digest, progress);
    }
  }));
  progress.digest = state.Digest();
  progress.log_end = std::max(progress.log_end, header.to);
  progress.committed = std::max(progress.committed, header.committed);
  if (const RulesInForce rules = state.Rules(); !rules.is_known) {
    return {StatusCode::kUnimplemented,
            fmt::format("the log activates rules {}, which this program does not know: use a newer "
                        "program",
                        rules.number)};
  }
  if (has_diverged) {
    return {StatusCode::kCorruption,
            fmt::format("divergence at position {}: the standby's state differs from the cluster's",
                        header.digest_position)};
  }
  return Status::Ok();
}

Result<StandbyProgress> ReplayStandby(const std::string& data_directory, StateMachine& state) {
  if (!IsStandbyDirectory(data_directory)) {
    return Error(StatusCode::kNotFound, data_directory + " does not hold a standby's data");
  }
  LOCKSTEP_ASSIGN_OR_RETURN(
      const auto snapshot,
      SnapshotStore(data_part::kSnapshots.In(data_directory), ReportStandby).LoadNewest(state));
  StandbyProgress progress = {
      .cluster_id = std::strtoull(ClusterIdentity(data_directory).id().c_str(), nullptr, 16),
      .position = snapshot.position,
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
  if (progress.time_ns == 0) {
    progress.time_ns = snapshot.written_ns;
  }
  return progress;
}

}  // namespace lockstep
