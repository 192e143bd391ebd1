#include "gateway/rate_limit/request_weight.h"

#include <algorithm>
#include <string_view>

#include "base/ascii.h"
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

// Futures accept a name in any case, and treat an empty value as missing.
std::string_view FuturesValue(const Parameters& parameters, std::string_view name) {
  for (const Parameter& parameter : parameters.all()) {
    if (!parameter.value.empty() && EqualsIgnoringCase(parameter.name, name)) {
      return parameter.value;
    }
  }
  return {};
}

// Binance's futures end at 1,000 levels. A deeper book costs as much as on spot.
std::uint32_t FuturesDepthWeight(std::uint32_t limit) {
  if (limit <= 100) {
    return limit <= 50 ? 2 : 5;
  }
  if (limit <= 1'000) {
    return limit <= 500 ? 10 : 20;
  }
  return DepthWeight(limit);
}

std::uint32_t FuturesKlinesWeight(std::uint32_t limit) {
  if (limit < 500) {
    return limit < 100 ? 1 : 2;
  }
  return limit <= 1'000 ? 5 : 10;
}

std::uint32_t FuturesWeight(const Endpoint& endpoint, const Parameters& parameters) {
  const auto by_limit = [&](std::uint32_t (*weight_of)(std::uint32_t)) {
    const std::string_view limit = FuturesValue(parameters, "limit");
    return limit.empty() ? endpoint.weight
                         : weight_of(LeadingNumber<std::uint32_t>(limit, UINT32_MAX));
  };
  const auto without_symbol = [&](std::uint32_t weight) {
    return FuturesValue(parameters, "symbol").empty() ? weight : endpoint.weight;
  };
  switch (endpoint.id) {
    case EndpointId::kDepth:
      return by_limit(&FuturesDepthWeight);
    case EndpointId::kKlines:
    case EndpointId::kContinuousKlines:
    case EndpointId::kMarkKlines:
    case EndpointId::kIndexKlines:
    case EndpointId::kPremiumKlines:
      return by_limit(&FuturesKlinesWeight);
    case EndpointId::kTickerPrice:
      return without_symbol(2);
    case EndpointId::kBookTicker:
      return without_symbol(5);
    case EndpointId::kPremiumIndex:
      return without_symbol(10);
    case EndpointId::kTicker24h:
    case EndpointId::kFuturesOpenOrders:
    case EndpointId::kOpenAlgoOrders:
      return without_symbol(40);
    case EndpointId::kForcedOrders:
      return without_symbol(50);
    default:
      return endpoint.weight;
  }
}

}  // namespace

Lane LaneOfRequest(const Endpoint& endpoint, const Parameters& parameters) {
  if (!IsCommand(endpoint.security)) {
    return Lane::kRead;
  }
  const auto is = [&](std::string_view name, std::string_view value) {
    return EqualsIgnoringCase(FuturesValue(parameters, name), value);
  };
  const bool cancels =
      endpoint.security == Security::kTrade && endpoint.method == HttpMethod::kDelete;
  const bool closes =
      endpoint.id == EndpointId::kFuturesPlace &&
      (is("reduceOnly", "true") || is("positionSide", is("side", "SELL") ? "LONG" : "SHORT"));
  return cancels || closes || endpoint.security == Security::kFeed ? Lane::kUrgent
                                                                   : Lane::kOrdinary;
}

std::uint32_t RequestWeight(const Endpoint& endpoint, Parameters& parameters) {
  if (IsFutures(endpoint)) {
    return FuturesWeight(endpoint, parameters);
  }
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
    case EndpointId::kTestOrder: {
      const Parameter* const rates = parameters.Find("computeCommissionRates");
      return rates != nullptr && EqualsIgnoringCase(rates->value, "true") ? 20 : endpoint.weight;
    }
    case EndpointId::kMyTrades:
      return parameters.Has("orderId") ? 5 : endpoint.weight;
    case EndpointId::kPreventedMatches:
      return parameters.Has("preventedMatchId") ? 2 : endpoint.weight;
    default:
      return endpoint.weight;
  }
}

}  // namespace lockstep
