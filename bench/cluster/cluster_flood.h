// Floods a cluster with orders until every node's history has stored them.
//
// The nodes acknowledge the first million orders faster than history may be able to store them, so
// only the time until the last order is stored gives a rate that lasts. If the leader changes, the
// flood continues on the new leader, and the election counts as part of its time.
// Threads: single-threaded.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "base/histogram.h"
#include "base/status.h"
#include "client/credentials.h"
#include "testing/launch/local_cluster.h"

namespace lockstep {

struct FloodOptions {
  std::uint64_t orders = 1'000'000;
  std::size_t in_flight = 5'000;
  bool trades = false;  // every order trades; otherwise every second command is a cancel
};

// The state of a flood at one moment.
struct FloodSample {
  double seconds = 0;  // since the start
  std::uint64_t accepted = 0;
  std::vector<std::int64_t> resident_bytes{};  // per node

  [[nodiscard]] double PerSecond() const {
    return accepted == 0 ? 0 : static_cast<double>(accepted) / seconds;
  }
};

struct FloodFigures {
  FloodSample first;                  // after 500,000 responses, or all if there are fewer
  std::vector<FloodSample> progress;  // at the start, and after each tenth of the responses
  FloodSample acknowledged;           // after the last response
  double applied_seconds = 0;         // from the start until every node has applied the orders
  FloodSample stored;                 // when every node's history has stored the orders
  std::uint64_t rejected = 0;
  int leader_changes = 0;
  Histogram round_trip_ns;  // under the last leader
  // CPU microseconds per order until `stored`, by node and thread. client_us is the same figure for
  // the load generator.
  std::vector<std::map<std::string, double>> node_us;
  double client_us = 0;

  [[nodiscard]] double LastingToFirst() const {
    return first.accepted == 0 ? 0 : stored.PerSecond() / first.PerSecond();
  }
};

// The --dev market must exist. kUnavailable: a node has exited, or has made no progress for a
// minute.
[[nodiscard]] Result<FloodFigures> FloodCluster(const LocalCluster& cluster, const KeysFile& keys,
                                                const FloodOptions& options);

}  // namespace lockstep
