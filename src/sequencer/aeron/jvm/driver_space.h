// The shared memory of a node's media driver. All of it must be free before the node starts: if it
// runs out later, the process crashes while the market is open.
#pragma once

#include <cstdint>
#include <string>

#include "base/status.h"
#include "sequencer/aeron/jvm/aeron_options.h"

namespace lockstep {

[[nodiscard]] std::string DriverDirectoryOf(const AeronOptions& options);

// The max total size of the media driver's files, in bytes.
[[nodiscard]] std::uint64_t DriverBytesOf(const AeronOptions& options);

// kIoError: less than DriverBytesOf is free; the message names both sizes and the remedy. Files
// from the node's previous run count as free, because the driver removes them.
[[nodiscard]] Status CheckDriverSpace(const AeronOptions& options);

}  // namespace lockstep
