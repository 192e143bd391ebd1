// How much memory this process may use: the machine's memory, or less if the process's control
// group has a limit, as in a container or with systemd's MemoryMax.
#pragma once

#include <cstdint>
#include <string>

namespace lockstep {

// Returns bytes, excluding swap, or INT64_MAX if unknown. Reads a few files in /proc and /sys;
// tests pass `root` as a prefix for those paths.
[[nodiscard]] std::int64_t UsableMemoryBytes(const std::string& root = "");

}  // namespace lockstep
