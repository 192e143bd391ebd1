// Bots that use every node of a cluster, and an edge in front of it, over REST and WebSocket.
//
// Threads: one caller. Errors fail the test.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "client/credentials.h"
#include "testing/faults/rest_trader.h"
#include "testing/launch/local_cluster.h"
#include "testing/launch/local_exchange.h"
#include "testing/support/coordinators.h"
#include "testing/support/stream_checker.h"

namespace lockstep::testing_system {

class WebClients {
 public:
  // `directory` is the cluster's directory.
  explicit WebClients(const std::string& directory)
      : coordinator_(directory, directory + "/keys") {}

  // Starts a Coordinator, the edge and the bots. The cluster must already be trading.
  void Start(const LocalCluster& cluster, const Credentials& credentials);
  void StopTrading() { trader_->StopAndCompare(); }
  // Every streamed trade must be in `real` (trade id → lots), and every streamed book must match
  // GET depth.
  void CompareStreams(const std::map<std::uint64_t, std::int64_t>& real) const;

 private:
  Coordinators coordinator_;
  std::unique_ptr<LocalExchange> edge_;
  std::vector<std::unique_ptr<StreamChecker>> streams_;  // the edge's stream comes first
  std::unique_ptr<RestTrader> trader_;
};

}  // namespace lockstep::testing_system
