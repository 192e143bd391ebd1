#include "client/routing/partition_map.h"

#include <rapidjson/document.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "base/ascii.h"
#include "base/status.h"
#include "net/address.h"
#include "protocol/contracts.h"
#include "protocol/text/json_reader.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

constexpr std::size_t kMaxAddressBytes = 254;
constexpr std::array<std::string_view, 3> kPhases = {"MOVING", "NAMED", "SETTLED"};
constexpr std::array<std::string_view, 4> kRoles = {"UNREACHABLE", "CANDIDATE", "FOLLOWER",
                                                    "LEADER"};

bool IsName(std::string_view text) {
  return !text.empty() && text.size() <= PartitionMap::kMaxNameBytes &&
         std::ranges::all_of(
             text, [](char c) { return IsAlphanumeric(c) || c == '_' || c == '-' || c == '.'; });
}

// Accepts host:port without characters that could terminate a URL or a header field.
bool IsAddress(std::string_view text) {
  const std::size_t colon = text.rfind(':');
  if (colon == std::string_view::npos || colon == 0 || text.size() > kMaxAddressBytes) {
    return false;
  }
  const std::string_view port = text.substr(colon + 1);
  return !port.empty() && port.size() <= 5 && port != "0" && std::ranges::all_of(port, IsDigit) &&
         std::ranges::all_of(text.substr(0, colon), [](char c) {
           return IsAlphanumeric(c) || std::string_view(".-_:[]").contains(c);
         });
}

bool IsUrl(std::string_view text, std::string_view scheme) {
  if (!text.starts_with(scheme)) {
    return false;
  }
  text.remove_prefix(scheme.size());
  if (text.starts_with('s')) {  // https, wss
    text.remove_prefix(1);
  }
  return text.starts_with("://") && IsAddress(text.substr(3));
}

bool IsBinaryAddress(std::string_view text) {
  constexpr std::string_view kSecure = "tls://";
  return IsAddress(text.starts_with(kSecure) ? text.substr(kSecure.size()) : text);
}

std::string ValidationError(const PartitionCluster& cluster) {
  const std::string prefix = "cluster " + cluster.name + ": ";
  if (!IsName(cluster.name)) {
    return "a cluster's name must consist of 1 to 32 characters of A-Z a-z 0-9 _ - .";
  }
  if (cluster.nodes.empty() || cluster.nodes.size() > PartitionMap::kMaxNodes) {
    return prefix + "it must have 1 to " + std::to_string(PartitionMap::kMaxNodes) + " nodes";
  }
  std::set<std::int32_t> ids;
  for (const PartitionNode& node : cluster.nodes) {
    const std::string node_prefix = prefix + "node " + std::to_string(node.node) + ": ";
    if (node.node < 0 || !ids.insert(node.node).second) {
      return node_prefix + "node ids must be unique and at least 0";
    }
    if (!IsUrl(node.rest, "http")) {
      return node_prefix + "rest must be http://host:port";
    }
    if (!IsUrl(node.web_socket, "ws")) {
      return node_prefix + "webSocket must be ws://host:port";
    }
    if (!IsBinaryAddress(node.sbe)) {
      return node_prefix + "sbe must be host:port or tls://host:port";
    }
  }
  return {};
}

void WriteNodes(JsonWriter& json, const std::vector<PartitionNode>& nodes) {
  json.Objects(nodes, [&](const PartitionNode& node) {
    json.Field("node", node.node);
    json.Field("rest", node.rest);
    json.Field("webSocket", node.web_socket);
    json.Field("sbe", node.sbe);
  });
}

// Normalizes an address from an operator to the map's form. Returns empty for an invalid address.
std::string Normalize(std::string_view text) {
  const auto address = ParseAddress(text);
  return address ? address->Url() : std::string();
}

PartitionNode ReadNode(JsonReader& reader) {
  return {.node = static_cast<std::int32_t>(reader.Number("node")),
          .rest = reader.Text("rest"),
          .web_socket = reader.Text("webSocket"),
          .sbe = reader.Text("sbe")};
}

}  // namespace

PartitionNode NodeAt(std::int32_t node, const std::string& http, const std::string& sbe,
                     bool is_secure) {
  return {.node = node,
          .rest = (is_secure ? "https://" : "http://") + http,
          .web_socket = (is_secure ? "wss://" : "ws://") + http,
          .sbe = (is_secure ? "tls://" : "") + sbe};
}

const PartitionCluster* PartitionMap::FindCluster(std::string_view name) const {
  const auto found = std::ranges::find(clusters, name, &PartitionCluster::name);
  return found == clusters.end() ? nullptr : &*found;
}

const PlacedSymbol* PartitionMap::FindSymbol(std::string_view symbol) const {
  const auto found = std::ranges::find(symbols, symbol, &PlacedSymbol::symbol);
  return found == symbols.end() ? nullptr : &*found;
}

const ListedMigration* PartitionMap::FindMigration(std::string_view symbol) const {
  const auto found = std::ranges::find(migrations, symbol, &ListedMigration::symbol);
  return found == migrations.end() ? nullptr : &*found;
}

std::string ValidationError(const PartitionMap& map) {
  if (map.clusters.size() > PartitionMap::kMaxClusters) {
    return "a map has at most " + std::to_string(PartitionMap::kMaxClusters) + " clusters";
  }
  std::set<std::string_view> clusters;
  for (const PartitionCluster& cluster : map.clusters) {
    if (std::string problem = ValidationError(cluster); !problem.empty()) {
      return problem;
    }
    if (!clusters.insert(cluster.name).second) {
      return "cluster " + cluster.name + " appears twice";
    }
  }
  if (!map.custody_cluster.empty() && !clusters.contains(map.custody_cluster)) {
    return "there is no cluster " + map.custody_cluster + " to be the custody cluster";
  }
  std::set<std::string_view> names;
  std::set<std::uint32_t> ids;
  const std::string* contract_cluster = nullptr;  // the cluster that owns the contracts
  for (const PlacedSymbol& symbol : map.symbols) {
    const bool is_contract = symbol.market == kPerpetualMarket;
    if (!IsName(symbol.symbol) || (symbol.market != "SPOT" && !is_contract)) {
      return "a symbol must have a name of 1 to 32 characters and the market SPOT or PERPETUAL";
    }
    if (is_contract && !IsContractName(symbol.symbol)) {
      return "the name of the perpetual contract " + symbol.symbol + " must end in .P";
    }
    if (is_contract && contract_cluster != nullptr && *contract_cluster != symbol.cluster) {
      return "all perpetual contracts share their margin, so they must be on cluster " +
             *contract_cluster;
    }
    contract_cluster = is_contract ? &symbol.cluster : contract_cluster;
    if (!names.insert(symbol.symbol).second) {
      return "symbol " + symbol.symbol + " appears twice";
    }
    if (symbol.id == 0 || !ids.insert(symbol.id).second) {
      return "symbolId " + std::to_string(symbol.id) + " of " + symbol.symbol +
             " must be above 0 and not used by another symbol";
    }
    if (!clusters.contains(symbol.cluster)) {
      return "symbol " + symbol.symbol + ": there is no cluster " + symbol.cluster;
    }
  }
  for (const ListedMigration& migration : map.migrations) {
    const bool is_settled = migration.phase == MigrationPhase::kSettled;
    if (!is_settled && (!names.contains(migration.symbol) || !clusters.contains(migration.from) ||
                        !clusters.contains(migration.to))) {
      return "symbol " + migration.symbol + " is migrating from cluster " + migration.from +
             " to cluster " + migration.to;
    }
  }
  return {};
}

std::string ToJson(const std::vector<PartitionNode>& nodes) {
  std::string text;
  JsonWriter json(text);
  WriteNodes(json, nodes);
  return text;
}

void WriteMigration(JsonWriter& json, const ListedMigration& migration) {
  json.Field("symbol", migration.symbol);
  json.Field("number", migration.number);
  json.Field("from", migration.from);
  json.Field("to", migration.to);
  json.Field("phase", kPhases[static_cast<std::size_t>(migration.phase)]);
  json.Field("calledOff", migration.is_aborted);
  json.Field("reason", migration.reason);
}

std::string ToJson(const PartitionMap& map) {
  return JsonObject([&](JsonWriter& json) {
    json.Field("epoch", map.epoch);
    json.ObjectsField("clusters", map.clusters, [&](const PartitionCluster& cluster) {
      json.Field("cluster", cluster.name);
      json.Key("nodes");
      WriteNodes(json, cluster.nodes);
    });
    json.ObjectsField("symbols", map.symbols, [&](const PlacedSymbol& symbol) {
      json.Field("symbol", symbol.symbol);
      json.Field("market", symbol.market);
      json.Field("symbolId", symbol.id);
      json.Field("cluster", symbol.cluster);
    });
    if (!map.custody_cluster.empty()) {
      json.Field("custodyCluster", map.custody_cluster);
    }
    if (!map.migrations.empty()) {
      json.ObjectsField("moves", map.migrations,
                        [&](const ListedMigration& migration) { WriteMigration(json, migration); });
    }
  });
}

Result<std::vector<PartitionNode>> ParsePartitionNodes(std::string_view json) {
  const rapidjson::Document document = ParseJson(json);
  if (document.HasParseError()) {
    return Error(StatusCode::kCorruption, "the list of nodes is not JSON");
  }
  JsonReader reader(document);
  std::vector<PartitionNode> nodes;
  reader.ForEachOf(&document, "nodes", [&](JsonReader& node) {
    PartitionNode& one = nodes.emplace_back(ReadNode(node));
    for (std::string* address : {&one.rest, &one.web_socket, &one.sbe}) {
      *address = Normalize(*address);
    }
  });
  if (!reader.wrong().empty()) {
    return Error(StatusCode::kCorruption, "the list of nodes has no valid " + reader.wrong());
  }
  return nodes;
}

Result<PartitionMap> ParsePartitionMap(std::string_view json) {
  auto map =
      ReadJson<PartitionMap>(json, "the partition map", [](JsonReader& reader, PartitionMap& read) {
        read.epoch = static_cast<std::uint64_t>(reader.Number("epoch"));
        reader.ForEach("clusters", [&](JsonReader& cluster) {
          PartitionCluster& one = read.clusters.emplace_back();
          one.name = cluster.Text("cluster");
          cluster.ForEach("nodes", [&](JsonReader& node) { one.nodes.push_back(ReadNode(node)); });
        });
        reader.ForEach("symbols", [&](JsonReader& symbol) {
          read.symbols.push_back({.symbol = symbol.Text("symbol"),
                                  .market = symbol.Text("market"),
                                  .id = static_cast<std::uint32_t>(symbol.Number("symbolId")),
                                  .cluster = symbol.Text("cluster")});
        });
        reader.Take("custodyCluster", read.custody_cluster);
        Status status = Status::Ok();
        reader.TakeEach("moves", [&](const JsonReader& from) {
          ListedMigration& migration = read.migrations.emplace_back();
          std::string phase;
          from.Take("symbol", migration.symbol);
          from.Take("number", migration.number);
          from.Take("from", migration.from);
          from.Take("to", migration.to);
          from.Take("phase", phase);
          from.Take("calledOff", migration.is_aborted);
          from.Take("reason", migration.reason);
          const auto known = std::ranges::find(kPhases, phase);
          if (known == kPhases.end()) {
            status = {StatusCode::kCorruption, "the partition map has no valid moves.phase"};
          } else {
            migration.phase = static_cast<MigrationPhase>(known - kPhases.begin());
          }
        });
        return status;
      });
  if (!map) {
    return map;
  }
  if (const std::string problem = ValidationError(*map); !problem.empty()) {
    return Error(StatusCode::kCorruption, "the partition map: " + problem);
  }
  return map;
}

std::string ToJson(const NodeReports& reports) {
  return JsonObject([&](JsonWriter& json) {
    json.Field("version", reports.version);
    json.Field("epoch", reports.epoch);
    json.Field("mapMayBeOld", reports.map_may_be_old);
    json.Field("exchangeInfoVersion", reports.exchange_info_version);
    json.ObjectsField("nodes", reports.nodes, [&](const NodeReport& report) {
      json.Field("cluster", report.cluster);
      json.Field("node", report.node);
      json.Field("role", kRoles[static_cast<std::size_t>(report.role)]);
      json.Field("term", report.term);
      json.Field("appliedPosition", report.applied_position);
      json.Field("ageMs", report.age_ms);
      json.Field("rules", report.rules);
    });
  });
}

Result<NodeReports> ParseNodeReports(std::string_view json) {
  return ReadJson<NodeReports>(
      json, "the nodes' reports", [](JsonReader& reader, NodeReports& reports) {
        reports.version = static_cast<std::uint64_t>(reader.Number("version"));
        reports.epoch = static_cast<std::uint64_t>(reader.Number("epoch"));
        reader.Take("mapMayBeOld", reports.map_may_be_old);
        reports.exchange_info_version =
            static_cast<std::uint64_t>(reader.Number("exchangeInfoVersion"));
        reader.ForEach("nodes", [&](JsonReader& one) {
          const auto role = std::ranges::find(kRoles, one.Text("role"));
          reports.nodes.push_back({.cluster = one.Text("cluster"),
                                   .node = static_cast<std::int32_t>(one.Number("node")),
                                   .role = role == kRoles.end()
                                               ? ReportedRole::kUnreachable
                                               : static_cast<ReportedRole>(role - kRoles.begin()),
                                   .term = one.Number("term"),
                                   .applied_position = one.Number("appliedPosition"),
                                   .age_ms = one.Number("ageMs")});
          one.Take("rules", reports.nodes.back().rules);
        });
        return Status::Ok();
      });
}

}  // namespace lockstep
