// Checksums for the two recordings that Aeron adds to each snapshot. Aeron does not check them, and
// one wrong bit can make every restart fail or hang. docs/reference/formats/cluster-log.md
// describes the file.
//
// Threads: one at a time. Aeron may be running.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "base/status.h"
#include "sequencer/aeron/recording/term_files.h"

namespace lockstep {

// Stores a checksum for each of the newest recordings that has none yet. kIoError.
[[nodiscard]] Status StoreSnapshotChecksums(const std::string& data_directory,
                                            std::span<const SnapshotRecording> recordings);

// The ids of the recordings that no longer match their stored checksum.
[[nodiscard]] std::vector<std::int64_t> FindDamagedSnapshots(
    const std::string& data_directory, std::span<const SnapshotRecording> recordings);

}  // namespace lockstep
