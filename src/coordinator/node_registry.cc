#include "coordinator/node_registry.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "base/time_units.h"
#include "sequencer/members/node_status.h"

namespace lockstep {
namespace {

constexpr auto kAskNodes = std::chrono::milliseconds(100);
constexpr auto kAskSymbols = std::chrono::milliseconds(2'000);
constexpr auto kNodeTimeout = std::chrono::milliseconds(500);
constexpr auto kSymbolsTimeout = std::chrono::milliseconds(2'000);
// Treat a node that accepts connections but does not answer as busy for this long. After that it
// counts as stopped.
constexpr std::int64_t kSlowForNs = 1'500'000'000;
constexpr unsigned kOk = 200;

NodeRole RoleOf(const NodeStatus& status) {
  if (status.takes_commands) {
    return NodeRole::kLeader;
  }
  return status.role == "follower" ? NodeRole::kFollower : NodeRole::kCandidate;
}

}  // namespace

NodeRegistry::NodeRegistry(IoThread& loop, HttpClient& client, const Clock& clock,
                           std::function<void()> on_change)
    : client_(client),
      clock_(clock),
      on_change_(std::move(on_change)),
      version_(static_cast<std::uint64_t>(clock.WallNs() / kNsPerMs)),
      info_version_(version_) {
  loop.Every(kAskNodes, [this] { AskNodes(); });
  loop.Every(kAskSymbols, [this] { AskSymbols(); });
}

void NodeRegistry::Follow(const PartitionMap& map) {
  map_ = map;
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
  AskSymbols();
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
      if (!known.is_judged) {
        continue;
      }
      reports.nodes.push_back(known.report);
      reports.nodes.back().age_ms = known.heard_ns < 0 ? -1 : (now_ns - known.heard_ns) / kNsPerMs;
    }
  }
  return reports;
}

ExchangeInfoParts NodeRegistry::ExchangeInfo() const {
  ExchangeInfoParts all;
  for (const auto& [cluster, parts] : info_) {
    all.rate_limits = parts.rate_limits;
    for (const ListedSymbol& symbol : parts.symbols) {
      const PlacedSymbol* const placed = map_.FindSymbol(symbol.symbol);
      if (placed != nullptr && placed->cluster == cluster) {
        all.symbols.push_back(symbol);
      }
    }
  }
  return all;
}

void NodeRegistry::NoteChange() {
  ++version_;
  on_change_();
}

void NodeRegistry::AskNodes() {
  for (auto& [key, node] : nodes_) {
    if (!node.is_being_asked) {
      node.is_being_asked = true;
      AskNode(key);
    }
  }
}

void NodeRegistry::AskNode(const Key& key) {
  client_.Send({.address = key.second, .target = "/cluster/v1/status", .timeout = kNodeTimeout},
               [this, key](const Result<HttpResult>& response) { OnStatus(key, response); });
}

void NodeRegistry::OnStatus(const Key& key, const Result<HttpResult>& response) {
  const auto found = nodes_.find(key);
  if (found == nodes_.end()) {
    return;
  }
  Node& node = found->second;
  node.is_being_asked = false;
  const std::int64_t now_ns = clock_.MonotonicNs();
  if (!response && response.error().code() == StatusCode::kIoError && node.heard_ns >= 0 &&
      now_ns - node.heard_ns < kSlowForNs) {
    return;
  }
  NodeReport report = node.report;
  report.role = NodeRole::kUnreachable;
  const auto status = response && response->status == kOk
                          ? ParseNodeStatus(response->body)
                          : Result<NodeStatus>(Error(StatusCode::kUnavailable, ""));
  if (status) {
    report.role = RoleOf(*status);
    report.term = std::max<std::int64_t>(0, status->term);
    report.applied_position = status->applied;
    node.heard_ns = now_ns;
  }
  const bool is_news = !std::exchange(node.is_judged, true) || report.role != node.report.role ||
                       report.term != node.report.term;
  node.report = std::move(report);
  if (is_news) {
    NoteChange();
  }
}

void NodeRegistry::AskSymbols() {
  for (const PartitionCluster& cluster : map_.clusters) {
    // Ask the leader if one is known, otherwise a follower, otherwise any node.
    const PartitionNode* best = nullptr;
    NodeRole best_role = NodeRole::kUnreachable;
    for (const PartitionNode& node : cluster.nodes) {
      if (const NodeRole role = nodes_.at({cluster.name, node.rest}).report.role;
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
  if (!response || response->status != kOk || map_.FindCluster(cluster) == nullptr) {
    return;
  }
  auto parts = SplitExchangeInfo(response->body);
  if (!parts) {
    return;
  }
  // A node also lists symbols of other clusters, which it has learned from the Coordinator: ignore
  // them.
  std::erase_if(parts->symbols, [&](const ListedSymbol& symbol) {
    const PlacedSymbol* const placed = map_.FindSymbol(symbol.symbol);
    return placed == nullptr || placed->cluster != cluster;
  });
  ExchangeInfoParts& known = info_[cluster];
  if (known != *parts) {
    known = std::move(*parts);
    ++info_version_;
    NoteChange();
  }
}

}  // namespace lockstep
