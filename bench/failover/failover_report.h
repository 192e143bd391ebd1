// Formats the results of `lockstep bench failover`: per kill, and overall as a table or JSON.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "testing/launch/local_cluster.h"

namespace lockstep {

// Times since the kill in nanoseconds; -1: not observed.
struct FailoverRun {
  int killed = -1;
  int observed = -1;                // the node whose market data was observed
  std::int64_t leaderless_ns = -1;  // another node reports that no leader is known
  std::int64_t leads_ns = -1;       // another node reports that it is the leader
  std::int64_t accepts_ns = -1;     // another node accepts commands
  std::int64_t answered_ns = -1;    // the first response to a command sent after the kill
  std::int64_t market_data_gap_ns = -1;
  bool market_data_in_sequence = true;
  // The longest core stall between the kill and that response; 0 if none exceeded 20 ms.
  std::int64_t longest_stall_ns = 0;
};

struct FailoverSetting {
  double rate = 0;
  std::uint64_t answered = 0;
  std::uint64_t rejected = 0;
  std::uint64_t unknown = 0;
};

// Extracts the failover phases from the nodes' output since the kill.
[[nodiscard]] FailoverRun ParsePhases(const std::vector<NodeLine>& lines, int killed,
                                      std::int64_t killed_ns);

[[nodiscard]] std::string RunLine(int number, const FailoverRun& run);
// Runs in which a core stalled get a separate table.
[[nodiscard]] std::string ReportText(const FailoverSetting& setting,
                                     const std::vector<FailoverRun>& runs);
[[nodiscard]] std::string ReportJson(const FailoverSetting& setting,
                                     const std::vector<FailoverRun>& runs);

}  // namespace lockstep
