// Builds a backup from the data directory of a standalone exchange. The nodes of a new cluster can
// start from that backup.
#pragma once

#include <string>

#include "backup/backup_manifest.h"
#include "base/status.h"
#include "engine/matching_engine.h"

namespace lockstep {

// The exchange must be stopped. Replays its log to the end, as at startup, so that history and
// state are complete even after a kill. Fills `directory`, which must exist and be empty, and
// returns the manifest without writing it. Errors: kNotFound if there is no log, kAlreadyExists if
// the exchange is running, and the errors of JournalSequencer::Recover and HistoryRecorder::Open.
[[nodiscard]] Result<BackupManifest> SeedFromJournal(const std::string& data_directory,
                                                     const EngineLimits& limits,
                                                     const std::string& directory);

}  // namespace lockstep
