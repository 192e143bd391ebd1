#include "gateway/rate_limit/request_weight.h"

#include <algorithm>

#include "base/strings.h"

namespace lockstep {
namespace {

std::uint32_t LimitOf(Parameters& parameters) {
  const Parameter* const sent = parameters.Find("limit");
  return sent == nullptr ? 0 : LeadingNumber<std::uint32_t>(sent->value);
}

// Counts the names in `symbols`; 1 if the parameter is missing.
std::uint32_t SymbolCount(Parameters& parameters) {
  const Parameter* const symbols = parameters.Find("symbols");
  return symbols == nullptr
             ? 1
             : static_cast<std::uint32_t>(std::ranges::count(symbols->value, ',')) + 1;
}

std::uint32_t DepthWeight(std::uint32_t limit) {
  if (limit <= 100) {
    return 5;
  }
  if (limit <= 500) {
    return 25;
  }
  return limit <= 1'000 ? 50 : 250;
}

std::uint32_t Ticker24hWeight(Parameters& parameters) {
  constexpr std::uint32_t kAll = 80;
  if (parameters.Has("symbol")) {
    return 2;
  }
  if (!parameters.Has("symbols")) {
    return kAll;
  }
  const std::uint32_t count = SymbolCount(parameters);
  if (count <= 20) {
    return 2;
  }
  return count <= 100 ? 40 : kAll;
}

}  // namespace

std::uint32_t RequestWeight(const Endpoint& endpoint, Parameters& parameters) {
  switch (endpoint.id) {
    case EndpointId::kDepth:
      return DepthWeight(LimitOf(parameters));
    case EndpointId::kTicker24h:
      return Ticker24hWeight(parameters);
    case EndpointId::kWindowTicker:
    case EndpointId::kDayTicker:
      return std::min<std::uint32_t>(endpoint.weight * SymbolCount(parameters), 200);
    case EndpointId::kTickerPrice:
    case EndpointId::kBookTicker:
      return parameters.Has("symbol") ? endpoint.weight : 2 * endpoint.weight;
    case EndpointId::kOpenOrders:
      return parameters.Has("symbol") ? endpoint.weight : 80;
    case EndpointId::kMyTrades:
      return parameters.Has("orderId") ? 5 : endpoint.weight;
    case EndpointId::kPreventedMatches:
      return parameters.Has("preventedMatchId") ? 2 : endpoint.weight;
    default:
      return endpoint.weight;
  }
}

}  // namespace lockstep
