// Runs a complete cluster on this machine with orders over the binary protocol. Measures latency,
// throughput, idle CPU use and restart time.
#pragma once

#include <string>
#include <vector>

#include "base/histogram.h"
#include "base/status.h"
#include "bench/cluster/cluster_flood.h"
#include "testing/launch/local_cluster.h"

namespace lockstep {

struct ClusterOrdersOptions {
  std::string program;    // empty: this build
  std::string directory;  // created, and removed at the end
  int members = 3;
  std::string cluster_settings;  // extra lines for the [cluster] section
  std::vector<LocalHost> hosts;  // empty: the loopback address
  bool uses_wireguard = false;   // a WireGuardMesh joins the hosts
  double warm_up_seconds = 10;
  double rate = 1'000;  // orders a second while round trips are measured
  double seconds = 5;   // 0: no round trips
  FloodOptions flood;   // 0 orders: no flood
  double idle_seconds = 5;
  bool restarts = true;
};

struct ClusterOrdersFigures {
  Histogram round_trip_ns;
  FloodFigures flood;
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
