// Clusters A and B with one WebNode each; BTCUSDT is on A and ETHUSDT on B. This is the state of a
// process that has lost its Coordinator: it knows the map, but has no hints about the leaders.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "client/routing/partition_state.h"
#include "testing/support/web_node.h"

namespace lockstep::testing_support {

inline std::shared_ptr<const PartitionState> TwoWebNodes(std::uint16_t a, std::uint16_t b) {
  return std::make_shared<const PartitionState>(PartitionState::Parts{
      .map = {.epoch = 1,
              .clusters = {{.name = "A", .nodes = {WebNode::NodeAt(a, 0)}},
                           {.name = "B", .nodes = {WebNode::NodeAt(b, 0)}}},
              .symbols = {{.symbol = "BTCUSDT", .market = "SPOT", .id = 1, .cluster = "A"},
                          {.symbol = "ETHUSDT", .market = "SPOT", .id = 2, .cluster = "B"}}},
      .nodes = {},
      .info = {}});
}

}  // namespace lockstep::testing_support
