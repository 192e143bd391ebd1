// Makes a backup of the data directory of an exchange on one machine, from which the nodes of a
// cluster can start.
#pragma once

#include <string>

#include "backup/backup_manifest.h"
#include "base/status.h"
#include "engine/matching_engine.h"

namespace lockstep {

// The exchange must have ended. Reads its log to the end as at a start, so that history and state
// are complete even if it was killed. Fills `directory`, which must exist and be empty, and returns
// the manifest without writing it. kNotFound: there is no log; kAlreadyExists: the exchange is
// running; other errors as of JournalSequencer::Recover and HistoryRecorder::Open.
[[nodiscard]] Result<BackupManifest> SeedFromJournal(const std::string& data_directory,
                                                     const EngineLimits& limits,
                                                     const std::string& directory);

}  // namespace lockstep
