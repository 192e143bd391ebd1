// Replays a backup store into a seed, and compares digests with the cluster's on the way.
#pragma once

#include <cstdint>
#include <string>

#include "base/status.h"
#include "engine/config/engine_limits.h"
#include "recovery/backup/store/object_store.h"
#include "recovery/backup/store/store_catalog.h"
#include "recovery/replay/log_source.h"
#include "recovery/replay/replayer.h"
#include "recovery/replay/seed_builder.h"

namespace lockstep {

struct StoreReplaySource {
  ObjectStore& store;
  const StoreCatalog& catalog;
  EngineLimits limits;
};

struct ReplayedStore {
  LogMoment last;  // the last entry in the state
  std::int64_t entries = 0;
  Replayer::EqualDigests equal_digests;
  BuiltSeed seed{};
};

// The moment from which a seed takes the services' records. Old records would revive revoked keys.
enum class RecordsFrom : std::uint8_t { kMoment, kEndOfBackup };

// Returns `moment` with the position at which a replay must stop. kInvalidArgument: the moment is
// after the end of the backup.
[[nodiscard]] Result<LogMoment> LocateInStore(const StoreReplaySource& source, LogMoment moment);

// Restores `base`, and the log up to the position of `moment`, which must not be before the base's.
// Replaces the directories `work`/base and `work`/seed; the second one then holds the seed.
// kInvalidArgument: the base is later than the moment's time. kCorruption: a gap, damage, or a
// digest that differs.
[[nodiscard]] Result<ReplayedStore> ReplayStore(const StoreReplaySource& source,
                                                const StoredBase& base, const LogMoment& moment,
                                                const std::string& work, RecordsFrom records);

}  // namespace lockstep
