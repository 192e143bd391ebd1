// A whole cluster on this machine with orders over the binary protocol. Measures how long an order
// takes, how many orders a second are possible, what a node uses while idle, and how soon killed
// nodes serve again.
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
  std::string cluster_settings;  // more lines of the section [cluster]
  double rate = 1'000;           // orders a second while round trips are measured
  double seconds = 5;
  std::uint64_t orders = 1'000'000;  // sent as fast as they are answered
  std::size_t in_flight = 5'000;
  bool trades = false;  // every order trades; otherwise every second command is a cancel
  double idle_seconds = 5;
  bool restarts = true;
};

struct ClusterOrdersFigures {
  Histogram round_trip_ns;
  WindowFigures flood;
  // For each node: processor time of one order in microseconds, by thread, while orders came at the
  // highest rate. client_us: the same for the process that sent them.
  std::vector<std::map<std::string, double>> node_us;
  double client_us = 0;
  // from the last answer until every node had applied everything
  double lag_seconds = 0;
  std::vector<double> idle_cores;  // for each node
  // Time after kill -9 from the start until "ready" is printed and the whole log is applied, for
  // one node and for all; 0: not measured.
  double restart_one_seconds = 0;
  double restart_all_seconds = 0;
  // The same for all nodes, until the first order is answered.
  double first_response_seconds = 0;
};

[[nodiscard]] Result<ClusterOrdersFigures> MeasureClusterOrders(
    const ClusterOrdersOptions& options);

}  // namespace lockstep
