// A process's view of the clusters at one moment: the map, the last reported leaders and the
// symbols. Immutable; each update replaces the object.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "client/routing/partition_map.h"
#include "protocol/text/exchange_info_parts.h"

namespace lockstep {

class PartitionState {
 public:
  struct Parts {
    PartitionMap map;
    std::vector<NodeReport> nodes;
    ExchangeInfoParts info;
  };
  explicit PartitionState(Parts parts);
  PartitionState(const PartitionState&) = delete;
  PartitionState& operator=(const PartitionState&) = delete;

  [[nodiscard]] const Parts& parts() const { return parts_; }
  [[nodiscard]] const PartitionMap& map() const { return parts_.map; }

  // Both return null if no cluster owns the symbol. Constant time.
  [[nodiscard]] const PlacedSymbol* FindSymbol(std::string_view name) const;
  [[nodiscard]] const PlacedSymbol* FindSymbol(std::uint32_t id) const;

  // Returns any perpetual contract, since all are on one cluster; null if there is none.
  [[nodiscard]] const PlacedSymbol* AnyContract() const { return contract_; }

  // Returns the best node for a request: the last reported leader, otherwise a reachable node,
  // otherwise any node. `rotation` breaks ties. Returns null if the cluster is not in the map.
  [[nodiscard]] const PartitionNode* BestNode(std::string_view cluster, std::size_t rotation) const;

  // Whether every node of the cluster was polled and none responded.
  [[nodiscard]] bool IsDown(std::string_view cluster) const;
  // The newest rules that a node of the cluster has reported; 0 if none has.
  [[nodiscard]] std::uint32_t RulesOf(std::string_view cluster) const;

 private:
  struct TextHash {
    using is_transparent = void;
    std::size_t operator()(std::string_view text) const {
      return std::hash<std::string_view>()(text);
    }
  };

  const Parts parts_;
  std::unordered_map<std::string_view, const PlacedSymbol*, TextHash, std::equal_to<>> by_name_;
  std::unordered_map<std::uint32_t, const PlacedSymbol*> by_id_;
  const PlacedSymbol* contract_ = nullptr;
};

}  // namespace lockstep
