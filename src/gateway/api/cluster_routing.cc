#include "gateway/api/cluster_routing.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/strings.h"
#include "client/routing/partition_map.h"
#include "client/routing/partition_state.h"
#include "gateway/api/endpoint.h"
#include "gateway/api/parameters.h"
#include "net/http_request.h"
#include "protocol/contracts.h"
#include "protocol/text/json_writer.h"
#include "protocol/transfers.h"

namespace lockstep {
namespace {

std::string_view FindValue(const Parameters& parameters, std::string_view name) {
  const auto named = std::ranges::find(parameters.all(), name, &Parameter::name);
  return named == parameters.all().end() ? std::string_view() : named->value;
}

bool IsFuturesWalletTransfer(const Endpoint& endpoint, const Parameters& parameters) {
  return endpoint.id == EndpointId::kFuturesTransfer ||
         ((endpoint.id == EndpointId::kTransfer || endpoint.id == EndpointId::kTransferHistory) &&
          FindValue(parameters, "type").contains("UMFUTURE"));
}

}  // namespace

std::string FormatSymbolList(const std::vector<std::string>& names) {
  std::string list;
  JsonWriter json(list);
  json.List(names, [&](const std::string& name) { json.Value(name); });
  return list;
}

std::map<std::string, std::vector<std::string>> SymbolsByCluster(std::string_view list,
                                                                 const PartitionState& state) {
  std::map<std::string, std::vector<std::string>> by_cluster;
  for (std::size_t at = list.find('"'); at != std::string_view::npos;) {
    const std::size_t end = list.find('"', at + 1);
    // Symbol names need no escapes, so the text between the quotes is the name.
    const PlacedSymbol* const placed = end == std::string_view::npos
                                           ? nullptr
                                           : state.FindSymbol(list.substr(at + 1, end - at - 1));
    if (placed == nullptr) {
      return {};
    }
    by_cluster[placed->cluster].push_back(placed->symbol);
    at = list.find('"', end + 1);
  }
  return by_cluster;
}

bool MayNeedFunds(const Endpoint& endpoint, const Parameters& parameters) {
  if (IsFuturesWalletTransfer(endpoint, parameters)) {
    return FindValue(parameters, "type") ==
           (endpoint.id == EndpointId::kTransfer ? "MAIN_UMFUTURE" : "1");
  }
  return endpoint.id == EndpointId::kApplyWithdrawal ||
         endpoint.id == EndpointId::kSubAccountTransfer ||
         (endpoint.security == Security::kTrade && !IsFutures(endpoint) &&
          endpoint.method == HttpMethod::kPost && endpoint.id != EndpointId::kCancelAllAfter);
}

const PartitionCluster& FindWalletCluster(const Parameters& parameters, const PartitionMap& map) {
  for (const std::string_view name :
       {FindValue(parameters, "cluster"), std::string_view(map.custody_cluster)}) {
    if (const PartitionCluster* const cluster = map.FindCluster(name)) {
      return *cluster;
    }
  }
  return map.clusters.front();
}

std::optional<std::string> FindRoutingContract(const Endpoint& endpoint,
                                               const Parameters& parameters,
                                               const PartitionState* state) {
  if (!IsFutures(endpoint) && !IsFuturesWalletTransfer(endpoint, parameters)) {
    return std::nullopt;
  }
  if (const std::string_view symbol = FindValue(parameters, "symbol");
      IsFutures(endpoint) && !symbol.empty()) {
    return std::string(symbol).append(kPerpetualSuffix);
  }
  const PlacedSymbol* const any = state == nullptr ? nullptr : state->AnyContract();
  // Spot clients also load this exchangeInfo, and must start even if the futures cluster is down.
  if (any == nullptr || endpoint.id == EndpointId::kPing || endpoint.id == EndpointId::kTime ||
      (endpoint.id == EndpointId::kFuturesInfo && state->IsDown(any->cluster))) {
    return std::nullopt;
  }
  return any->symbol;
}

std::shared_ptr<const FundsFetch> ParseFundsFetch(std::string_view text) {
  const std::size_t first = text.find(' ');
  const std::size_t second = text.find(' ', first == std::string_view::npos ? first : first + 1);
  if (second == std::string_view::npos) {
    return nullptr;
  }
  auto fetch = std::make_shared<FundsFetch>();
  fetch->to = text.substr(0, first);
  fetch->asset = text.substr(first + 1, second - first - 1);
  return ParseExact(text.substr(second + 1), fetch->units) && fetch->units > 0 &&
                 IsClusterName(fetch->to)
             ? fetch
             : nullptr;
}

std::string ToText(const FundsFetch& fetch) {
  return fetch.to + " " + fetch.asset + " " + std::to_string(fetch.units);
}

}  // namespace lockstep
