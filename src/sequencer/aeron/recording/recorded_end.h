// Finds the end of the log in a node's files without Aeron, before a process replaces these files.
//
// Threads: any, while no archive is running in the directory.
// Cost: reads the lengths of all frames in the last file.
#pragma once

#include <cstdint>
#include <string>

#include "base/status.h"

namespace lockstep {

// With kIsTheLast, later frames are not counted, as after a frame whose length is damaged.
enum class UnreadableFrame : std::uint8_t { kIsAnError, kIsTheLast };

// Returns a log position, including the log base. It is never before the last entry that this node
// acknowledged, because a torn frame at the end counts as complete. kCorruption: the log-base file
// is invalid. kIoError.
[[nodiscard]] Result<std::int64_t> RecordedEnd(
    const std::string& data_directory, UnreadableFrame unreadable = UnreadableFrame::kIsAnError);

}  // namespace lockstep
