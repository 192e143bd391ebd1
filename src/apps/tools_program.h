// Runs `lockstep-tools`, the benchmark executable, from the same directory as this executable.
//
// Threads: call from the main thread, before any other thread starts.
#pragma once

#include <string>
#include <vector>

#include "base/status.h"

namespace lockstep {

// Replaces this process, and returns only on failure. kUnavailable: the executable is not
// installed.
[[nodiscard]] Status ExecTools(std::vector<std::string> arguments);

// Waits for the child to exit, and returns its stdout. kUnavailable: the child failed and wrote the
// reason to stderr.
[[nodiscard]] Result<std::string> RunTools(std::vector<std::string> arguments);

}  // namespace lockstep
