// Runs a complete cluster on this machine with orders over the binary protocol. Measures latency,
// throughput, idle CPU use and restart time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "base/histogram.h"
#include "base/status.h"
#include "bench/window_load.h"

namespace lockstep {

struct ClusterOrdersOptions {
  std::string directory;  // created, and removed at the end
  int members = 3;
  std::string cluster_settings;  // extra lines for the [cluster] section
  double rate = 1'000;           // orders a second while round trips are measured
  double seconds = 5;
  std::uint64_t orders = 1'000'000;  // sent at full speed
  std::size_t in_flight = 5'000;
  bool trades = false;  // every order trades; otherwise every second command is a cancel
  double idle_seconds = 5;
  bool restarts = true;
};

struct ClusterOrdersFigures {
  Histogram round_trip_ns;
  WindowFigures flood;
  // CPU microseconds per order at the highest rate, by node and thread. client_us is the same
  // figure for the load generator.
  std::vector<std::map<std::string, double>> node_us;
  double client_us = 0;
  // From the last response until every node has applied the whole log.
  double lag_seconds = 0;
  std::vector<double> idle_cores;  // per node
  // Restart time after kill -9, for one node and for all: until "ready" is printed and the whole
  // log is applied. 0: not measured.
  double restart_one_seconds = 0;
  double restart_all_seconds = 0;
  // From restarting all nodes until the first order gets a response.
  double first_response_seconds = 0;
};

[[nodiscard]] Result<ClusterOrdersFigures> MeasureClusterOrders(
    const ClusterOrdersOptions& options);

}  // namespace lockstep
