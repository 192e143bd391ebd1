// Replays a standby's stored log into a state machine, and checks the cluster's digests on the way.
// Threads: not thread-safe.
#pragma once

#include <cstdint>
#include <string>

#include "base/state_machine.h"
#include "base/status.h"
#include "recovery/backup/log_chunk.h"

namespace lockstep {

struct StandbyProgress {
  std::uint64_t cluster_id = 0;  // of the followed cluster
  // The last applied entry, and the state's digest after it.
  std::int64_t position = 0;
  std::int64_t time_ns = 0;
  std::uint64_t digest = 0;
  std::int64_t log_end = 0;            // where the next chunk starts; at least `position`
  std::int64_t committed = 0;          // how far the cluster's log was known to be committed
  std::int64_t loaded_snapshot = 0;    // where the replay began
  std::int64_t verified_position = 0;  // the digest last equalled the cluster's here; 0: unknown
  // How many digests have differed from the cluster's since `verified_position`, and since when.
  int mismatches = 0;
  std::int64_t mismatch_time_ns = 0;
};

// Applies the chunk's entries after `progress.position`. A chunk has no skipped entries.
// kCorruption: the chunk is unreadable, or the state has diverged. kUnimplemented: unknown rules.
[[nodiscard]] Status ApplyChunk(const LogChunk& chunk, StateMachine& state,
                                StandbyProgress& progress);

// Loads the newest valid snapshot and applies the log after it. Ignores a torn tail, and changes no
// file. The caller holds the directory's lock and has called FinishRestore. The state is suspect if
// the result has `mismatches`. kNotFound: the directory is not a standby's. See also ApplyChunk.
[[nodiscard]] Result<StandbyProgress> ReplayStandby(const std::string& data_directory,
                                                    StateMachine& state);

}  // namespace lockstep
