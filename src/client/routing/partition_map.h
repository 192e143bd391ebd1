// The partition map: which cluster owns each symbol, and the addresses of each cluster's nodes. The
// Coordinator, gateways, edges and SDKs share it; docs/reference/openapi-coordinator.yaml describes
// the JSON.
//
// The map contains only placements and addresses, so it rarely changes. Each change gets the next
// epoch, and the highest epoch wins. The map does not say which node leads a cluster; NodeReport
// carries an advisory hint.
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
  std::string rest;        // "http://host:port", without a trailing '/'
  std::string web_socket;  // "ws://host:port"
  std::string sbe;         // "host:port", or "tls://host:port"

  friend bool operator==(const PartitionNode&, const PartitionNode&) = default;
};

// `http` and `sbe` are "host:port".
[[nodiscard]] PartitionNode NodeAt(std::int32_t node, const std::string& http,
                                   const std::string& sbe, bool is_secure);

struct PartitionCluster {
  std::string name;  // 1 to 32 characters of A-Z a-z 0-9 _ - .
  std::vector<PartitionNode> nodes;

  friend bool operator==(const PartitionCluster&, const PartitionCluster&) = default;
};

inline constexpr std::string_view kPerpetualMarket = "PERPETUAL";

struct PlacedSymbol {
  std::string symbol;    // "BTCUSDT"
  std::string market;    // "SPOT", or kPerpetualMarket
  std::uint32_t id = 0;  // SymbolId; unique across all clusters
  std::string cluster;   // the owner

  friend bool operator==(const PlacedSymbol&, const PlacedSymbol&) = default;
};

// The phase of a symbol's migration to another cluster (docs/operate/clusters.md). The map keeps
// each symbol's last migration, because the next one needs a higher number.
enum class MigrationPhase : std::uint8_t {
  kMigrating,  // the map lists the source as owner
  kAssigned,   // the target has opened the symbol, and the map lists the target as owner
  kSettled,    // the migration is over
};
struct ListedMigration {
  std::string symbol;
  std::uint64_t number = 0;
  std::string from;
  std::string to;
  MigrationPhase phase = MigrationPhase::kMigrating;
  bool is_aborted = false;
  std::string reason;  // why it was aborted

  friend bool operator==(const ListedMigration&, const ListedMigration&) = default;
};

// WriteMigration adds members to an open object.
class JsonWriter;
void WriteMigration(JsonWriter& json, const ListedMigration& migration);

struct PartitionMap {
  static constexpr std::size_t kMaxClusters = 1'000;
  static constexpr std::size_t kMaxNameBytes = 32;  // for clusters and symbols
  static constexpr std::size_t kMaxNodes = 9;       // per cluster

  std::uint64_t epoch = 0;  // 0: no map exists yet
  std::vector<PartitionCluster> clusters;
  std::vector<PlacedSymbol> symbols;
  std::vector<ListedMigration> migrations{};
  std::string custody_cluster{};  // handles all deposits and withdrawals; empty: not named yet

  // Each returns null if the name is unknown.
  [[nodiscard]] const PartitionCluster* FindCluster(std::string_view name) const;
  [[nodiscard]] const PlacedSymbol* FindSymbol(std::string_view symbol) const;
  [[nodiscard]] const ListedMigration* FindMigration(std::string_view symbol) const;

  friend bool operator==(const PartitionMap&, const PartitionMap&) = default;
};

// Returns the map's first error, or empty if the map is valid: a name or address that cannot be
// part of a URL, a duplicate, or a symbol on an unknown cluster.
[[nodiscard]] std::string ValidationError(const PartitionMap& map);

[[nodiscard]] std::string ToJson(const PartitionMap& map);
// [{"node":0,"rest":…,"webSocket":…,"sbe":…},…]
[[nodiscard]] std::string ToJson(const std::vector<PartitionNode>& nodes);
// kCorruption: the JSON has the wrong shape, or the map fails validation.
[[nodiscard]] Result<PartitionMap> ParsePartitionMap(std::string_view json);
[[nodiscard]] Result<std::vector<PartitionNode>> ParsePartitionNodes(std::string_view json);

enum class ReportedRole : std::uint8_t { kUnreachable, kCandidate, kFollower, kLeader };

// What a node last reported.
struct NodeReport {
  std::string cluster;
  std::int32_t node = 0;
  ReportedRole role = ReportedRole::kUnreachable;
  // The log's leadership term; 0: the node is standalone, or has not responded.
  std::int64_t term = 0;
  std::int64_t applied_position = 0;  // position in the log
  std::int64_t age_ms = -1;           // time since its last response; -1: it has never responded
  std::uint32_t rules = 0;            // the rules number in force; 0: unknown

  friend bool operator==(const NodeReport&, const NodeReport&) = default;
};

// {"version":…,"epoch":…,"mapMayBeOld":…,"exchangeInfoVersion":…,"nodes":[…]}
struct NodeReports {
  std::uint64_t version =
      0;  // changes with a role, a term, rules, `epoch` or `exchange_info_version`
  std::uint64_t epoch = 0;  // epoch of the map
  // The Coordinator cannot reach its store, so another Coordinator may have a newer map.
  bool map_may_be_old = false;
  std::uint64_t exchange_info_version = 0;  // version of the merged exchangeInfo
  std::vector<NodeReport> nodes;
};
[[nodiscard]] std::string ToJson(const NodeReports& reports);
[[nodiscard]] Result<NodeReports> ParseNodeReports(std::string_view json);

}  // namespace lockstep
