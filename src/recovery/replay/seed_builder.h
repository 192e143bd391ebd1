// Turns a replay into a seed: a backup without a log, from which the nodes of a new cluster start.
// Equal replays give equal states, on any machine and at any time.
//
// Shape: Open, replay into state(), Finish.
// Threads: one per object.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "base/state_machine.h"
#include "base/status.h"
#include "engine/config/engine_limits.h"
#include "protocol/rules.h"
#include "protocol/timeline/timeline.h"
#include "recovery/backup/backup_manifest.h"
#include "recovery/replay/seed_summary.h"

namespace lockstep {

class MatchingEngine;

struct BuiltSeed {
  BackupManifest manifest;  // not written yet
  SeedSummary summary;
};

class SeedBuilder {
 public:
  explicit SeedBuilder(const EngineLimits& limits);
  ~SeedBuilder();

  // The replay completes this history, which must end between the snapshot and the last entry.
  // Errors: see HistoryRecorder::Open.
  [[nodiscard]] Status Open(const std::string& history_directory);

  // Without this call, the new cluster activates the newest rules by itself: see initial_rules.h.
  void SetFirstRules(std::uint32_t rules) { first_rules_ = rules; }

  // Valid until Finish.
  [[nodiscard]] StateMachine& state();
  [[nodiscard]] MatchingEngine& engine();

  // Writes the seed into `directory`, which must exist. The new log will begin at `position`,
  // which must not be before the last entry. After an error, discard the directory.
  // Unless `loss` is kNone, the seed is guarded (lost_tail.h); its first leader begins a timeline.
  // kCorruption: history ends elsewhere. kIoError.
  [[nodiscard]] Result<BuiltSeed> Finish(std::int64_t position, TimelineCause loss,
                                         std::string origin, const std::string& directory);

 private:
  struct OfflineExchange;

  [[nodiscard]] Status WriteHistory(std::int64_t position, const std::string& directory) const;
  [[nodiscard]] Status WriteState(std::int64_t position, const std::string& directory) const;

  const EngineLimits limits_;
  std::uint32_t first_rules_ = kNewestRules;
  std::unique_ptr<OfflineExchange> exchange_;
};

// Continues a stopped standalone exchange. Recovers its log as a start does, so nothing is lost
// even after a kill. kNotFound: there is no log. kAlreadyExists: the exchange is running.
// `add_records` may change the recovered engine.
[[nodiscard]] Result<BackupManifest> SeedFromJournal(
    const std::string& data_directory, const EngineLimits& limits, const std::string& directory,
    const std::function<Status(MatchingEngine&)>& add_records = nullptr);

// Goes back to `position` of the log in `source`, a backup or a stopped node's data, and guards the
// seed. Completes the history in `source`.
[[nodiscard]] Result<BuiltSeed> SeedForRollback(const std::string& source, std::int64_t position,
                                                TimelineCause cause, const EngineLimits& limits,
                                                const std::string& directory);

}  // namespace lockstep
