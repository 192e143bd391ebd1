#include "client/routing/partition_state.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

#include "client/routing/partition_map.h"

namespace lockstep {

PartitionState::PartitionState(Parts parts) : parts_(std::move(parts)) {
  for (const PlacedSymbol& symbol : parts_.map.symbols) {
    by_name_.emplace(symbol.symbol, &symbol);
    by_id_.emplace(symbol.id, &symbol);
    contract_ = symbol.market == kPerpetualMarket ? &symbol : contract_;
  }
}

const PlacedSymbol* PartitionState::FindSymbol(std::string_view name) const {
  const auto found = by_name_.find(name);
  return found == by_name_.end() ? nullptr : found->second;
}

const PlacedSymbol* PartitionState::FindSymbol(std::uint32_t id) const {
  const auto found = by_id_.find(id);
  return found == by_id_.end() ? nullptr : found->second;
}

std::uint32_t PartitionState::RulesOf(std::string_view cluster) const {
  std::uint32_t rules = 0;
  for (const NodeReport& report : parts_.nodes) {
    rules = report.cluster == cluster ? std::max(rules, report.rules) : rules;
  }
  return rules;
}

bool PartitionState::IsDown(std::string_view cluster) const {
  const PartitionCluster* const found = parts_.map.FindCluster(cluster);
  const auto unreachable = std::ranges::count_if(parts_.nodes, [cluster](const NodeReport& report) {
    return report.cluster == cluster && report.role == ReportedRole::kUnreachable;
  });
  return found != nullptr && !found->nodes.empty() &&
         std::cmp_equal(unreachable, found->nodes.size());
}

const PartitionNode* PartitionState::BestNode(std::string_view cluster,
                                              std::size_t rotation) const {
  const PartitionCluster* const found = parts_.map.FindCluster(cluster);
  if (found == nullptr) {
    return nullptr;
  }
  const auto role_of = [&](const PartitionNode& node) {
    const auto report = std::ranges::find_if(parts_.nodes, [&](const NodeReport& one) {
      return one.node == node.node && one.cluster == cluster;
    });
    return report == parts_.nodes.end() ? ReportedRole::kUnreachable : report->role;
  };
  ReportedRole best = ReportedRole::kUnreachable;
  std::vector<const PartitionNode*> candidates;
  for (const PartitionNode& node : found->nodes) {
    const ReportedRole role = role_of(node);
    if (role > best) {
      candidates.clear();
      best = role;
    }
    if (role == best) {
      candidates.push_back(&node);
    }
  }
  return candidates[rotation % candidates.size()];
}

}  // namespace lockstep
