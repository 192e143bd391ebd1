// Finds the end of the log in a node's files without Aeron, before a process replaces these files.
//
// Threads: any, while no archive runs in the directory.
// Cost: reads the lengths of all frames in the last file.
#pragma once

#include <cstdint>
#include <string>

#include "base/status.h"

namespace lockstep {

// Returns a position of the log, with its base. It is never before the last entry that this node
// has acknowledged, because a torn frame at the end counts as complete. kCorruption: the file with
// the log's base is invalid. kIoError.
[[nodiscard]] Result<std::int64_t> RecordedEnd(const std::string& data_directory);

}  // namespace lockstep
