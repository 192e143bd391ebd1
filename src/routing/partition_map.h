// The partition map: which cluster owns which symbol, and the addresses of its nodes. Coordinator,
// gateways, edges and SDKs share it. docs/openapi-coordinator.yaml describes the JSON.
//
// The map contains only placements and addresses, so it changes rarely. Each change gets the next
// epoch, and the map with the highest epoch is valid. The map does not say which node leads a
// cluster; NodeReport has a hint about that, which decides nothing.
// Threads: plain values.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"

namespace lockstep {

struct PartitionNode {
  std::int32_t node = 0;   // member id within its cluster
  std::string rest;        // "http://host:port", without a '/' at the end
  std::string web_socket;  // "ws://host:port"
  std::string sbe;         // "host:port", or "tls://host:port"

  friend bool operator==(const PartitionNode&, const PartitionNode&) = default;
};

struct PartitionCluster {
  std::string name;  // 1 to 32 characters of A-Z a-z 0-9 _ - .
  std::vector<PartitionNode> nodes;

  friend bool operator==(const PartitionCluster&, const PartitionCluster&) = default;
};

inline constexpr std::string_view kPerpetualMarket = "PERPETUAL";

struct PlacedSymbol {
  std::string symbol;    // "BTCUSDT"
  std::string market;    // "SPOT", or kPerpetualMarket
  std::uint32_t id = 0;  // SymbolId; unique over all clusters
  std::string cluster;   // the owner

  friend bool operator==(const PlacedSymbol&, const PlacedSymbol&) = default;
};

// A move of a symbol to another cluster: docs/clusters.md, "Move a symbol". The map keeps the last
// one of each symbol, because the next one needs a higher number.
enum class MigrationPhase : std::uint8_t {
  kMoving,   // the map names the source
  kNamed,    // the target has opened the symbol, and the map names it
  kSettled,  // it is over
};
struct ListedMove {
  std::string symbol;
  std::uint64_t number = 0;
  std::string from;
  std::string to;
  MigrationPhase phase = MigrationPhase::kMoving;
  bool is_called_off = false;
  std::string reason;  // why it was called off

  friend bool operator==(const ListedMove&, const ListedMove&) = default;
};

// Writes the members of an object.
class JsonWriter;
void WriteMove(JsonWriter& json, const ListedMove& move);

struct PartitionMap {
  static constexpr std::size_t kMaxClusters = 1'000;
  static constexpr std::size_t kMaxNameBytes = 32;  // of clusters and symbols
  static constexpr std::size_t kMaxNodes = 9;       // of one cluster

  std::uint64_t epoch = 0;  // 0: no map exists yet
  std::vector<PartitionCluster> clusters;
  std::vector<PlacedSymbol> symbols;
  std::vector<ListedMove> moves{};

  // Both return null if the name is unknown.
  [[nodiscard]] const PartitionCluster* FindCluster(std::string_view name) const;
  [[nodiscard]] const PlacedSymbol* FindSymbol(std::string_view symbol) const;
  [[nodiscard]] const ListedMove* FindMove(std::string_view symbol) const;

  friend bool operator==(const PartitionMap&, const PartitionMap&) = default;
};

// Returns the first error of a map as a text: a name or an address that could not be part of a URL,
// a duplicate, or a symbol of an unknown cluster. Empty: the map is valid.
[[nodiscard]] std::string WhatIsWrong(const PartitionMap& map);

[[nodiscard]] std::string ToJson(const PartitionMap& map);
// [{"node":0,"rest":…,"webSocket":…,"sbe":…},…]
[[nodiscard]] std::string ToJson(const std::vector<PartitionNode>& nodes);
// kCorruption: the text is not such JSON, or WhatIsWrong finds an error.
[[nodiscard]] Result<PartitionMap> ParsePartitionMap(std::string_view json);
[[nodiscard]] Result<std::vector<PartitionNode>> ParsePartitionNodes(std::string_view json);

enum class NodeRole : std::uint8_t { kUnreachable, kCandidate, kFollower, kLeader };

// What a node last reported.
struct NodeReport {
  std::string cluster;
  std::int32_t node = 0;
  NodeRole role = NodeRole::kUnreachable;
  // leadership term of the log; 0: the node runs without a cluster, or has not answered
  std::int64_t term = 0;
  std::int64_t applied_position = 0;  // position in the log
  std::int64_t age_ms = -1;           // time since its last answer; -1: it has never answered

  friend bool operator==(const NodeReport&, const NodeReport&) = default;
};

// {"version":…,"epoch":…,"mapMayBeOld":…,"exchangeInfoVersion":…,"nodes":[…]}
struct NodeReports {
  std::uint64_t version = 0;  // changes with a role, a term, `epoch` or `exchange_info_version`
  std::uint64_t epoch = 0;    // epoch of the map
  // The Coordinator cannot reach its store, so another one may have a newer map.
  bool map_may_be_old = false;
  std::uint64_t exchange_info_version = 0;  // version of the merged exchangeInfo
  std::vector<NodeReport> nodes;
};
[[nodiscard]] std::string ToJson(const NodeReports& reports);
[[nodiscard]] Result<NodeReports> ParseNodeReports(std::string_view json);

}  // namespace lockstep
