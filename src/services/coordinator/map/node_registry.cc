#include "services/coordinator/map/node_registry.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/status.h"
#include "base/time_units.h"
#include "client/routing/partition_map.h"
#include "net/client/http_client.h"
#include "net/http_request.h"
#include "net/io_thread.h"
#include "protocol/text/exchange_info_parts.h"
#include "sequencer/members/node_status.h"

namespace lockstep {
namespace {

constexpr auto kNodePollInterval = std::chrono::milliseconds(100);
constexpr auto kSymbolPollInterval = std::chrono::milliseconds(2'000);
constexpr auto kNodeTimeout = std::chrono::milliseconds(500);
constexpr auto kSymbolsTimeout = std::chrono::milliseconds(2'000);
// A node that accepts connections but does not respond counts as busy for this long, and then as
// down.
constexpr std::int64_t kBusyGraceNs = 1'500'000'000;

ReportedRole RoleOf(const NodeStatus& status) {
  if (status.takes_commands) {
    return ReportedRole::kLeader;
  }
  return status.role == ClusterRole::kFollower ? ReportedRole::kFollower : ReportedRole::kCandidate;
}

}  // namespace

NodeRegistry::NodeRegistry(IoThread& loop, HttpClient& client, const Clock& clock,
                           std::function<void()> on_change)
    : client_(client),
      clock_(clock),
      on_change_(std::move(on_change)),
      version_(static_cast<std::uint64_t>(clock.WallNs() / kNsPerMs)),
      info_version_(version_) {
  loop.Every(kNodePollInterval, [this] { PollNodes(); });
  loop.Every(kSymbolPollInterval, [this] { PollSymbols(); });
}

void NodeRegistry::Follow(const PartitionMap& map) {
  map_ = map;
  parsed_hashes_.clear();
  owners_.clear();
  for (const PlacedSymbol& placed : map.symbols) {
    owners_.emplace(placed.symbol, placed.cluster);
  }
  std::map<Key, Node> nodes;
  for (const PartitionCluster& cluster : map.clusters) {
    for (const PartitionNode& node : cluster.nodes) {
      const Key key(cluster.name, node.rest);
      Node& entry = nodes[key];
      if (const auto known = nodes_.find(key); known != nodes_.end()) {
        entry = known->second;
      }
      entry.report.cluster = cluster.name;
      entry.report.node = node.node;
    }
  }
  nodes_ = std::move(nodes);
  std::erase_if(info_, [&map](const auto& one) { return map.FindCluster(one.first) == nullptr; });
  ++version_;
  ++info_version_;
  PollSymbols();
}

NodeReports NodeRegistry::Reports() const {
  NodeReports reports{.version = version_,
                      .epoch = map_.epoch,
                      .exchange_info_version = info_version_,
                      .nodes = {}};
  const std::int64_t now_ns = clock_.MonotonicNs();
  for (const PartitionCluster& cluster : map_.clusters) {
    for (const PartitionNode& node : cluster.nodes) {
      const Node& known = nodes_.at({cluster.name, node.rest});
      if (!known.was_polled) {
        continue;
      }
      reports.nodes.push_back(known.report);
      reports.nodes.back().age_ms =
          known.last_response_ns < 0 ? -1 : (now_ns - known.last_response_ns) / kNsPerMs;
    }
  }
  return reports;
}

ExchangeInfoParts NodeRegistry::ExchangeInfo() const {
  ExchangeInfoParts all;
  for (const auto& [cluster, parts] : info_) {
    all.rate_limits = parts.rate_limits;
    for (const ListedSymbol& symbol : parts.symbols) {
      if (Owns(cluster, symbol)) {
        all.symbols.push_back(symbol);
      }
    }
  }
  return all;
}

bool NodeRegistry::Owns(const std::string& cluster, const ListedSymbol& symbol) const {
  const auto owner = owners_.find(symbol.symbol);
  return owner != owners_.end() && owner->second == cluster;
}

void NodeRegistry::OnChange() {
  ++version_;
  on_change_();
}

void NodeRegistry::PollNodes() {
  for (auto& [key, node] : nodes_) {
    if (!node.poll_in_flight) {
      node.poll_in_flight = true;
      PollNode(key);
    }
  }
}

void NodeRegistry::PollNode(const Key& key) {
  client_.Send({.address = key.second, .target = "/cluster/v1/status", .timeout = kNodeTimeout},
               [this, key](const Result<HttpResult>& response) { OnStatus(key, response); });
}

void NodeRegistry::OnStatus(const Key& key, const Result<HttpResult>& response) {
  const auto found = nodes_.find(key);
  if (found == nodes_.end()) {
    return;
  }
  Node& node = found->second;
  node.poll_in_flight = false;
  const std::int64_t now_ns = clock_.MonotonicNs();
  if (!response && response.error().code() == StatusCode::kIoError && node.last_response_ns >= 0 &&
      now_ns - node.last_response_ns < kBusyGraceNs) {
    return;
  }
  NodeReport report = node.report;
  report.role = ReportedRole::kUnreachable;
  const auto status = response && response->status == kHttpOk
                          ? ParseNodeStatus(response->body)
                          : Result<NodeStatus>(Error(StatusCode::kUnavailable, ""));
  if (status) {
    report.role = RoleOf(*status);
    report.term = std::max<std::int64_t>(0, status->term);
    report.applied_position = status->applied;
    report.rules = status->rules;
    node.last_response_ns = now_ns;
  }
  const bool has_changed = !std::exchange(node.was_polled, true) ||
                           report.role != node.report.role || report.term != node.report.term ||
                           report.rules != node.report.rules;
  node.report = std::move(report);
  if (has_changed) {
    OnChange();
  }
}

void NodeRegistry::PollSymbols() {
  for (const PartitionCluster& cluster : map_.clusters) {
    // Query the leader if one is known, otherwise a follower, otherwise any reachable node.
    const PartitionNode* best = nullptr;
    ReportedRole best_role = ReportedRole::kUnreachable;
    for (const PartitionNode& node : cluster.nodes) {
      if (const ReportedRole role = nodes_.at({cluster.name, node.rest}).report.role;
          role > best_role) {
        best = &node;
        best_role = role;
      }
    }
    if (best != nullptr) {
      client_.Send(
          {.address = best->rest, .target = "/api/v3/exchangeInfo", .timeout = kSymbolsTimeout},
          [this, name = cluster.name](const Result<HttpResult>& response) {
            OnSymbols(name, response);
          });
    }
  }
}

void NodeRegistry::OnSymbols(const std::string& cluster, const Result<HttpResult>& response) {
  if (!response || response->status != kHttpOk || map_.FindCluster(cluster) == nullptr) {
    return;
  }
  // This loop may also serve orders, and the list is long. Usually only the time at its start is new.
  std::string_view list = response->body;
  if (const std::size_t time_at = list.find("serverTime"); time_at < list.find('[')) {
    list.remove_prefix(std::min(list.find(',', time_at), list.size()));
  }
  const std::size_t hash = std::hash<std::string_view>()(list);
  if (std::exchange(parsed_hashes_[cluster], hash) == hash) {
    return;
  }
  auto parts = SplitExchangeInfo(response->body);
  if (!parts) {
    return;
  }
  // Ignore other clusters' symbols, which the node has learned from the Coordinator.
  std::erase_if(parts->symbols, [&](const ListedSymbol& symbol) { return !Owns(cluster, symbol); });
  ExchangeInfoParts& known = info_[cluster];
  if (known != *parts) {
    known = std::move(*parts);
    ++info_version_;
    OnChange();
  }
}

}  // namespace lockstep
