// Builds a seed: a backup from which the nodes of a new cluster can start. It continues a standalone
// exchange, a standby or a continuous backup.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "backup/backup_manifest.h"
#include "base/state_machine.h"
#include "base/status.h"
#include "engine/matching_engine.h"

namespace lockstep {

// Loads a snapshot and applies entries. Returns the position of the last entry.
using SeedReplay = std::function<Result<std::int64_t>(StateMachine&)>;

// The replay completes the history in `history_directory`, which must end between the snapshot and
// the last entry. Otherwise like SeedFromJournal.
[[nodiscard]] Result<BackupManifest> SeedFromReplay(const std::string& history_directory,
                                                    const EngineLimits& limits,
                                                    const SeedReplay& replay, std::string origin,
                                                    const std::string& directory);

// The exchange must be stopped. Replays its log to the end, as at startup, so that history and
// state are complete even after a kill. Fills `directory`, which must exist and be empty, and
// returns the manifest without writing it. Errors: kNotFound if there is no log, kAlreadyExists if
// the exchange is running, and the errors of JournalSequencer::Recover and HistoryRecorder::Open.
[[nodiscard]] Result<BackupManifest> SeedFromJournal(const std::string& data_directory,
                                                     const EngineLimits& limits,
                                                     const std::string& directory);

}  // namespace lockstep
