// The first position of a cluster's log that continues another log. The file DIR/log-base contains
// it as a decimal number.
//
// Aeron's own positions begin at 0. All other code adds this base, so positions never decrease, and
// the history, request ids and snapshots of the earlier log stay valid. The base is the same on
// every node of a cluster and never changes. Without the file it is 0.
// Threads: any.
#pragma once

#include <cstdint>
#include <string>

#include "base/status.h"

namespace lockstep {

// kCorruption: the file does not contain a number.
[[nodiscard]] Result<std::int64_t> ReadLogBase(const std::string& directory);
[[nodiscard]] Status WriteLogBase(const std::string& directory, std::int64_t position);

}  // namespace lockstep
