// A cluster member process that also generates the load. It measures the log and the engine without
// a gateway, or a bare Aeron Cluster that only echoes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "base/status.h"

namespace CLI {
class App;
}

namespace lockstep {

struct MemberLoad {
  double rate = 10'000;  // orders a second while round trips are measured
  double seconds = 3;
  std::uint64_t orders = 2'000'000;  // then this many orders at full speed
  std::size_t in_flight = 5'000;
};

struct MemberFigures {
  double p50_us = 0;
  double p99_us = 0;
  double orders_per_second = 0;
};

enum class MemberKind : std::uint8_t { kEngine, kEcho };

// Starts `members` members on this machine, with their data under `directory`. The leader generates
// the load.
[[nodiscard]] Result<MemberFigures> MeasureMembers(MemberKind kind, int members,
                                                   const std::string& directory,
                                                   const std::string& cluster_settings,
                                                   const MemberLoad& load);

// The hidden subcommand for these processes.
void AddClusterMember(CLI::App& bench, int& exit_code);

}  // namespace lockstep
