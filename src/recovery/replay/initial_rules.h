// The rules with which a cluster was created, as far as one of its nodes knows.
//
// In a cluster created by this build, no node can roll back to an older build. Whichever node is
// the leader therefore activates the newest rules without an operator (cluster_rules.h).
// The number is stored in DATA/first-rules. A node writes the file when it starts without data, and
// backups include it. Older releases have no such file, which means 0.
//
// Threads: one per directory.
#pragma once

#include <cstdint>
#include <string>

#include "base/status.h"

namespace lockstep {

// Returns 0 if unknown, or if release 7efe502, which had no rules numbers, created the cluster.
[[nodiscard]] std::uint32_t ReadFirstRules(const std::string& data_directory);
// May fail with kIoError.
[[nodiscard]] Status WriteFirstRules(const std::string& data_directory, std::uint32_t rules);

// ReadFirstRules at startup. A node without a log assumes that its cluster starts with this build's
// newest rules. Call before the log is created.
[[nodiscard]] std::uint32_t FirstRulesAtStart(const std::string& data_directory);

}  // namespace lockstep
