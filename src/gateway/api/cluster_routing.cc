#include "gateway/api/cluster_routing.h"

#include <algorithm>
#include <string_view>

#include "protocol/contracts.h"

namespace lockstep {
namespace {

std::string_view ValueNamed(const Parameters& parameters, std::string_view name) {
  const auto named = std::ranges::find(parameters.all(), name, &Parameter::name);
  return named == parameters.all().end() ? std::string_view() : named->value;
}

bool MovesFuturesWallet(const Endpoint& endpoint, const Parameters& parameters) {
  return endpoint.id == EndpointId::kFuturesTransfer ||
         (endpoint.id == EndpointId::kTransfer &&
          ValueNamed(parameters, "type").contains("UMFUTURE"));
}

}  // namespace

bool FillsFuturesWallet(const Endpoint& endpoint, const Parameters& parameters) {
  return MovesFuturesWallet(endpoint, parameters) &&
         ValueNamed(parameters, "type") ==
             (endpoint.id == EndpointId::kTransfer ? "MAIN_UMFUTURE" : "1");
}

std::optional<std::string> ContractOf(const Endpoint& endpoint, const Parameters& parameters,
                                      const PartitionState* state) {
  if (!IsOfFutures(endpoint) && !MovesFuturesWallet(endpoint, parameters)) {
    return std::nullopt;
  }
  if (const std::string_view symbol = ValueNamed(parameters, "symbol");
      IsOfFutures(endpoint) && !symbol.empty()) {
    return std::string(symbol).append(kPerpetualEnding);
  }
  const PlacedSymbol* const any = state == nullptr ? nullptr : state->AnyContract();
  // Clients of spot ask for exchangeInfo too, and must start while the cluster of the contracts is away.
  if (any == nullptr || endpoint.id == EndpointId::kPing || endpoint.id == EndpointId::kTime ||
      (endpoint.id == EndpointId::kFuturesInfo && state->IsAway(any->cluster))) {
    return std::nullopt;
  }
  return any->symbol;
}

}  // namespace lockstep
