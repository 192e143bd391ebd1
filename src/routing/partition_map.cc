#include "routing/partition_map.h"

#include <rapidjson/document.h>

#include <algorithm>
#include <array>
#include <set>
#include <utility>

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

bool IsAlphanumeric(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
}

bool IsName(std::string_view text) {
  return !text.empty() && text.size() <= PartitionMap::kMaxNameBytes &&
         std::ranges::all_of(
             text, [](char c) { return IsAlphanumeric(c) || c == '_' || c == '-' || c == '.'; });
}

// host:port without characters that could end a URL or a header field.
bool IsAddress(std::string_view text) {
  const std::size_t colon = text.rfind(':');
  if (colon == std::string_view::npos || colon == 0 || text.size() > kMaxAddressBytes) {
    return false;
  }
  const std::string_view port = text.substr(colon + 1);
  return !port.empty() && port.size() <= 5 && port != "0" &&
         std::ranges::all_of(port, [](char c) { return c >= '0' && c <= '9'; }) &&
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

std::string WhatIsWrong(const PartitionCluster& cluster) {
  const std::string of = "cluster " + cluster.name + ": ";
  if (!IsName(cluster.name)) {
    return "a cluster's name must consist of 1 to 32 characters of A-Z a-z 0-9 _ - .";
  }
  if (cluster.nodes.empty() || cluster.nodes.size() > PartitionMap::kMaxNodes) {
    return of + "it must have 1 to " + std::to_string(PartitionMap::kMaxNodes) + " nodes";
  }
  std::set<std::int32_t> ids;
  for (const PartitionNode& node : cluster.nodes) {
    const std::string who = of + "node " + std::to_string(node.node) + ": ";
    if (node.node < 0 || !ids.insert(node.node).second) {
      return who + "node ids must be unique and at least 0";
    }
    if (!IsUrl(node.rest, "http")) {
      return who + "rest must be http://host:port";
    }
    if (!IsUrl(node.web_socket, "ws")) {
      return who + "webSocket must be ws://host:port";
    }
    if (!IsBinaryAddress(node.sbe)) {
      return who + "sbe must be host:port or tls://host:port";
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

// Converts an address as operators write it to the form in the map. Empty: the text is not an
// address.
std::string Plain(std::string_view text) {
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

const PartitionCluster* PartitionMap::FindCluster(std::string_view name) const {
  const auto found = std::ranges::find(clusters, name, &PartitionCluster::name);
  return found == clusters.end() ? nullptr : &*found;
}

const PlacedSymbol* PartitionMap::FindSymbol(std::string_view symbol) const {
  const auto found = std::ranges::find(symbols, symbol, &PlacedSymbol::symbol);
  return found == symbols.end() ? nullptr : &*found;
}

const ListedMove* PartitionMap::FindMove(std::string_view symbol) const {
  const auto found = std::ranges::find(moves, symbol, &ListedMove::symbol);
  return found == moves.end() ? nullptr : &*found;
}

std::string WhatIsWrong(const PartitionMap& map) {
  if (map.clusters.size() > PartitionMap::kMaxClusters) {
    return "a map has at most " + std::to_string(PartitionMap::kMaxClusters) + " clusters";
  }
  std::set<std::string_view> clusters;
  for (const PartitionCluster& cluster : map.clusters) {
    if (std::string wrong = WhatIsWrong(cluster); !wrong.empty()) {
      return wrong;
    }
    if (!clusters.insert(cluster.name).second) {
      return "cluster " + cluster.name + " appears twice";
    }
  }
  std::set<std::string_view> names;
  std::set<std::uint32_t> ids;
  const std::string* of_contracts = nullptr;  // the cluster
  for (const PlacedSymbol& symbol : map.symbols) {
    const bool is_contract = symbol.market == kPerpetualMarket;
    if (!IsName(symbol.symbol) || (symbol.market != "SPOT" && !is_contract)) {
      return "a symbol must have a name of 1 to 32 characters and the market SPOT or PERPETUAL";
    }
    if (is_contract && !IsContractName(symbol.symbol)) {
      return "the name of the perpetual contract " + symbol.symbol + " must end in .P";
    }
    if (is_contract && of_contracts != nullptr && *of_contracts != symbol.cluster) {
      return "all perpetual contracts share their margin, so they must be on cluster " +
             *of_contracts;
    }
    of_contracts = is_contract ? &symbol.cluster : of_contracts;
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
  for (const ListedMove& move : map.moves) {
    const bool is_over = move.phase == MigrationPhase::kSettled;
    if (!is_over && (!names.contains(move.symbol) || !clusters.contains(move.from) ||
                     !clusters.contains(move.to))) {
      return "symbol " + move.symbol + " is moving from cluster " + move.from + " to cluster " +
             move.to;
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

void WriteMove(JsonWriter& json, const ListedMove& move) {
  json.Field("symbol", move.symbol);
  json.Field("number", move.number);
  json.Field("from", move.from);
  json.Field("to", move.to);
  json.Field("phase", kPhases[static_cast<std::size_t>(move.phase)]);
  json.Field("calledOff", move.is_called_off);
  json.Field("reason", move.reason);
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
    if (!map.moves.empty()) {
      json.ObjectsField("moves", map.moves, [&](const ListedMove& move) { WriteMove(json, move); });
    }
  });
}

Result<std::vector<PartitionNode>> ParsePartitionNodes(std::string_view json) {
  rapidjson::Document document;
  document.Parse(json.data(), json.size());
  if (document.HasParseError()) {
    return Error(StatusCode::kCorruption, "the list of nodes is not JSON");
  }
  JsonReader reader(document);
  std::vector<PartitionNode> nodes;
  reader.ForEachOf(&document, "nodes", [&](JsonReader& node) {
    PartitionNode& one = nodes.emplace_back(ReadNode(node));
    for (std::string* address : {&one.rest, &one.web_socket, &one.sbe}) {
      *address = Plain(*address);
    }
  });
  if (!reader.wrong().empty()) {
    return Error(StatusCode::kCorruption, "the list of nodes has no good " + reader.wrong());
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
        reader.TakeEach("moves", [&](const JsonReader& from) {
          ListedMove& move = read.moves.emplace_back();
          std::string phase;
          from.Take("symbol", move.symbol);
          from.Take("number", move.number);
          from.Take("from", move.from);
          from.Take("to", move.to);
          from.Take("phase", phase);
          from.Take("calledOff", move.is_called_off);
          from.Take("reason", move.reason);
          const auto known = std::ranges::find(kPhases, phase);
          move.phase = static_cast<MigrationPhase>(known - kPhases.begin());
        });
        return Status::Ok();
      });
  if (!map) {
    return map;
  }
  if (const std::string wrong = WhatIsWrong(*map); !wrong.empty()) {
    return Error(StatusCode::kCorruption, "the partition map: " + wrong);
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
                                               ? NodeRole::kUnreachable
                                               : static_cast<NodeRole>(role - kRoles.begin()),
                                   .term = one.Number("term"),
                                   .applied_position = one.Number("appliedPosition"),
                                   .age_ms = one.Number("ageMs")});
        });
        return Status::Ok();
      });
}

}  // namespace lockstep
