// One member's part in rolling its whole cluster back, for `cluster restore` and `cluster recover`.
//
// Each member replaces its log with a seed whose state is *guarded* against the lost entries
// (recovery/replay/lost_tail.h). The members build equal seeds independently. A member without the
// seed has another log base, so it never forms a cluster with those that have it.
// Threads: the one that holds the data directory's lock.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/log_state.h"
#include "base/status.h"
#include "node/config/exchange_config.h"
#include "recovery/backup/backup_manifest.h"

namespace lockstep {

// Installs a backup. Only the next start can tell whether that is a rollback, because another
// member may still have the log. Errors: see RestoreFromCopy.
[[nodiscard]] Status RestoreMember(const std::string& backup, BackupManifest manifest,
                                   const ExchangeConfig& config, bool replace);

// How far this member has come with a rollback. It survives a restart.
struct AcceptedLoss {
  // The numbers are stored.
  enum class Stage : std::uint8_t {
    kNone = 0,
    // After `cluster recover --accept-loss`:
    kCopying = 1,    // the members copy the most complete log, and accept no commands
    kGuarding = 2,   // all members have that log: the next start guards the state
    kRejoining = 3,  // until this member follows a leader again
    // After `cluster restore`:
    kRestored = 4,        // until this member has caught up with a surviving log
    kGuardingBackup = 5,  // no log has survived: the next start guards the state if necessary
    // Until this member follows a leader. Entries are lost only if a majority is in doubt:
    kReusedSeed = 6,  // a cluster may have run from this seed before
    kBegunAnew = 7,   // --begin-anew has set the remains of the log aside
    kCopiedBack = 8,  // the data directory is a copy
    // Until this member follows a leader. It has copied a one-member cluster and has never
    // acknowledged an entry, so it needs to hear only from the member that it copied:
    kJoining = 9,
  };

  // kCorruption, kIoError.
  [[nodiscard]] static Result<AcceptedLoss> Read(const std::string& data_directory);
  [[nodiscard]] Status Write(const std::string& data_directory) const;

  Stage stage = Stage::kNone;
  LastEntry end{};  // of the most complete log, or of the backup
  std::vector<std::int32_t> given_up{};
};

// Call at a start. Puts the log in doubt if the data directory is a copy.
[[nodiscard]] Status DoubtIfCopied(const ExchangeConfig& config);

// Call at a start. In the stages kGuarding and kGuardingBackup, guards the state atomically.
[[nodiscard]] Status GuardAcceptedLoss(const ExchangeConfig& config);

}  // namespace lockstep
