// How much memory this process may use: the machine's memory, or less if the process's control
// group has a limit, as in a container or with systemd's MemoryMax.
#pragma once

#include <cstdint>
#include <string>

namespace lockstep {

// In bytes, without swap. INT64_MAX: unknown. Reads a few files in /proc and /sys; tests put the
// directory `root` in front of their paths.
[[nodiscard]] std::int64_t UsableMemoryBytes(const std::string& root = "");

}  // namespace lockstep
