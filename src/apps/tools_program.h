// Starts `lockstep-tools`, the executable with the benchmarks, from the folder of this executable.
//
// Threads: the main thread, before any other exists.
#pragma once

#include <string>
#include <vector>

#include "base/status.h"

namespace lockstep {

// Replaces this process, and only returns if that fails. kUnavailable: it is not installed.
[[nodiscard]] Status ExecTools(std::vector<std::string> arguments);

// Waits for its end, and returns its standard output. kUnavailable: it failed, and the reason is on
// standard error.
[[nodiscard]] Result<std::string> RunTools(std::vector<std::string> arguments);

}  // namespace lockstep
