// The partition state with BTCUSDT (1) on cluster A and ETHUSDT (2) on cluster B. `on_b` = 2 gives
// the previous map, with both symbols on B.
#pragma once

#include <memory>
#include <string>

#include "client/routing/partition_state.h"

namespace lockstep::testing_support {

inline std::shared_ptr<const PartitionState> TwoClusters(int on_b = 1) {
  const auto node = [](int id, const std::string& host) {
    return PartitionNode{.node = id,
                         .rest = "http://" + host + ":8080",
                         .web_socket = "ws://" + host + ":8080",
                         .sbe = host + ":9001"};
  };
  return std::make_shared<const PartitionState>(PartitionState::Parts{
      .map = {.epoch = on_b == 1 ? 7U : 6U,
              .clusters = {{.name = "A", .nodes = {node(0, "a-0")}},
                           {.name = "B", .nodes = {node(0, "b-0"), node(1, "b-1")}}},
              .symbols = {{.symbol = "BTCUSDT",
                           .market = "SPOT",
                           .id = 1,
                           .cluster = on_b == 1 ? "A" : "B"},
                          {.symbol = "ETHUSDT", .market = "SPOT", .id = 2, .cluster = "B"}}},
      .nodes = {{.cluster = "B", .node = 0, .role = ReportedRole::kFollower},
                {.cluster = "B", .node = 1, .role = ReportedRole::kLeader}},
      .info = {.rate_limits = "[]",
               .symbols = {{.symbol = "ETHUSDT",
                            .status = "TRADING",
                            .json = R"({"symbol":"ETHUSDT","status":"TRADING"})"}}}});
}

}  // namespace lockstep::testing_support
