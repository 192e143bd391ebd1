// The rules with which a cluster began, as one of its nodes knows them.
//
// In a cluster that began with this program, no node can go back to an older one. So its leader
// activates the newest rules without an operator (cluster_rules.h), whichever node leads by then.
// The number is in the file DATA/first-rules. A node that starts without data writes it; a backup
// contains it. Data of a release without this file have none, which means 0.
//
// Threads: one for each directory.
#pragma once

#include <cstdint>
#include <string>

#include "base/status.h"

namespace lockstep {

// 0: unknown, or the cluster began with a program of release 7efe502, which had no rules numbers.
[[nodiscard]] std::uint32_t ReadFirstRules(const std::string& data_directory);
// kIoError.
[[nodiscard]] Status WriteFirstRules(const std::string& data_directory, std::uint32_t rules);

// ReadFirstRules for a node that starts. If it has no log yet, its cluster begins with the newest
// rules of this program, as far as this node can know. Call this before the log is created.
[[nodiscard]] std::uint32_t FirstRulesAtStart(const std::string& data_directory);

}  // namespace lockstep
