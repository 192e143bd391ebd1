// Takes one member back with its whole cluster, for `cluster restore` and `cluster recover`.
//
// If the state has payments or FIX sessions to guard, a seed replaces the log. Each member builds its
// own, and all are equal. A member without it has another log base, so the two never form a cluster.
// Threads: the one that holds the data directory's lock.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "backup/backup_manifest.h"
#include "base/log_state.h"
#include "base/status.h"
#include "log_replay/seed_summary.h"
#include "node/config/exchange_config.h"

namespace lockstep {

// False for a seed, whose builder has decided about the guards, and if a running member still has
// the backup's log. Asks the other members.
[[nodiscard]] bool IsRollback(const ExchangeConfig& config, const std::string& backup,
                              const BackupManifest& manifest);
// RestoreFromCopy for a rollback.
[[nodiscard]] Result<SeedSummary> RollBackTo(const ExchangeConfig& config,
                                             const std::string& backup,
                                             const BackupManifest& manifest, bool replace);

// How far this member has come with `cluster recover --accept-loss`. It survives a restart.
struct AcceptedLoss {
  // The numbers are stored.
  enum class Stage : std::uint8_t {
    kNone = 0,
    kCopying = 1,    // the members copy the best log, and accept no commands
    kGuarding = 2,   // all have that log: the next start guards the state
    kRejoining = 3,  // until this member follows a leader again
  };

  // kCorruption, kIoError.
  [[nodiscard]] static Result<AcceptedLoss> Read(const std::string& data_directory);
  [[nodiscard]] Status Write(const std::string& data_directory) const;

  Stage stage = Stage::kNone;
  LastEntry end{};  // of the best log
  std::vector<std::int32_t> given_up{};
};

// Call at a start. Does the stage kGuarding, all or nothing, if it is due.
[[nodiscard]] Status GuardAcceptedLoss(const ExchangeConfig& config);

}  // namespace lockstep
