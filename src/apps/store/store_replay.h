// Replays a backup store into a seed, and compares digests with the cluster's on the way.
#pragma once

#include <cstdint>
#include <string>

#include "apps/inspect/log_moment.h"
#include "backup/backup_manifest.h"
#include "backup/store/object_store.h"
#include "backup/store/store_catalog.h"
#include "base/status.h"
#include "engine/config/engine_limits.h"

namespace lockstep {

struct StoreReplaySource {
  ObjectStore& store;
  const StoreCatalog& catalog;
  EngineLimits limits;
};

struct ReplayedStore {
  LogMoment last{.position = 0, .time_ns = 0};  // the last entry in the state
  std::uint64_t digest = 0;
  std::int64_t entries = 0;
  std::int64_t compared = 0;  // digests that the cluster had, including the snapshot's
  std::int64_t last_compared_position = 0;
  BackupManifest manifest;  // not written yet
};

// Returns `moment` with the position at which a replay must stop. kInvalidArgument: the moment is
// after the end of the backup.
[[nodiscard]] Result<LogMoment> LocateInStore(const StoreReplaySource& source, LogMoment moment);

// Restores `base`, and the log up to the position of `moment`, which must not be before the base's.
// Replaces the directories `work`/base and `work`/seed; the second one then holds the seed.
// kInvalidArgument: the base is later than the moment's time. kCorruption: a gap, damage, or a
// digest that differs.
[[nodiscard]] Result<ReplayedStore> ReplayStore(const StoreReplaySource& source,
                                                const StoredBase& base, const LogMoment& moment,
                                                const std::string& work);

}  // namespace lockstep
