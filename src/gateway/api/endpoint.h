// The one table of endpoints, for REST (method and path) and the WebSocket API (name).
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "net/web_handler.h"

namespace lockstep {

// The numbers are part of request ids: nodes of two versions must agree on them, or a request that is repeated
// during an upgrade is executed twice. So a new endpoint is added at the end.
enum class EndpointId : std::uint8_t {
  kPing,
  kTime,
  kExchangeInfo,
  kDepth,
  kTrades,
  kHistoricalTrades,
  kAggregateTrades,
  kKlines,
  kAveragePrice,
  kTicker24h,
  kTickerPrice,
  kBookTicker,
  kPlaceOrder,
  kTestOrder,
  kCancelOrder,
  kCancelReplace,
  kAmendOrder,
  kOrderStatus,
  kOpenOrders,
  kCancelOpenOrders,
  kAllOrders,
  kMyTrades,
  kAccount,
  kOrderRateLimit,
  kCommission,
  kTradeFees,
  kTransfer,
  kTransferHistory,
  kEmptyList,    // for what this exchange has none of, such as other markets: []
  kEmptyMarket,  // the same: {"symbols":[]}
  kSubscribeUserData,
  kUnsubscribeUserData,
  kSubscribeBySession,
  kListSubscriptions,
  kLogon,
  kSessionStatus,
  kLogout,
  kWindowTicker,
  kDayTicker,
  kAmendments,
  kCancelAllAfter,
  kPlaceOldOco,
  kPlaceOco,
  kPlaceOto,
  kPlaceOtoco,
  kPlaceOpo,
  kPlaceOpoco,
  kCancelOrderList,
  kOrderList,
  kOpenOrderLists,
  kAllOrderLists,
  kPreventedMatches,
  kPlaceBatch,
  kCancelBatch,
  kFuturesInfo,
  kPremiumIndex,
  kFuturesPlace,
  kFuturesCancel,
  kFuturesCancelAll,
  kFuturesOrder,
  kFuturesOpenOrders,
  kFuturesAllOrders,
  kFuturesTrades,
  kPositions2,
  kPositions3,
  kFuturesAccount2,
  kFuturesAccount3,
  kFuturesBalance,
  kPositionMode,
  kSetPositionMode,
  kAssetsMode,
  kBrackets,
  kFuturesCommission,
  kSetLeverage,
  kSetMarginType,
  kMoveMargin,
  kPayFund,
  kFuturesTransfer,
  kPostPrice,
  kFuturesTest,
  kFuturesModify,
  kFuturesPlaceBatch,
  kFuturesModifyBatch,
  kFuturesCancelBatch,
  kFuturesCountdown,
  kForcedOrders,
  kPlaceAlgo,
  kCancelAlgo,
  kAlgoOrder,
  kOpenAlgoOrders,
  kAllAlgoOrders,
  kCancelAlgoOrders,
  kIncome,
  kSymbolConfig,
  kAccountConfig,
  kDeleveragingRanks,
  kListenKey,
  kCloseListenKey,
  kFundingRates,
  kFundingInfo,
  kMarkKlines,
  kIndexKlines,
  kPremiumKlines,
  kOpenInterest,
  kInsuranceFunds,
};
static_assert(static_cast<int>(EndpointId::kPlaceOrder) == 12 &&
              static_cast<int>(EndpointId::kCancelOpenOrders) == 19 &&
              static_cast<int>(EndpointId::kTransfer) == 26 &&
              static_cast<int>(EndpointId::kLogout) == 36);

enum class Security : std::uint8_t {
  kPublic,
  kRead,      // signed, with kPermissionRead
  kTrade,     // signed, with kPermissionTrade
  kTransfer,  // signed, with kPermissionTransfer
  kFeed,      // signed, with kPermissionFeed
  kKey,       // not signed; names a key with kPermissionRead
};
// Whether a request leads to a command, which is executed once however often the request comes.
[[nodiscard]] constexpr bool IsCommand(Security security) {
  return security == Security::kTrade || security == Security::kTransfer ||
         security == Security::kFeed;
}

struct Endpoint {
  EndpointId id;
  HttpMethod method;      // kOther: not in REST
  std::string_view path;  // "/api/v3/order"
  std::string_view name;  // "order.place"; empty: not in the WebSocket API
  Security security;
  std::uint32_t weight;  // RequestWeight adds what depends on the parameters
};

// All endpoints.
[[nodiscard]] std::span<const Endpoint> Endpoints();

// Whether the endpoint belongs to the market of perpetual contracts.
[[nodiscard]] constexpr bool IsOfFutures(const Endpoint& endpoint) {
  return endpoint.path.starts_with("/fapi/");
}

struct EndpointMatch {
  const Endpoint* endpoint = nullptr;  // null: not found
  bool path_known = false;             // the path exists, with another method
};
[[nodiscard]] EndpointMatch FindEndpoint(HttpMethod method, std::string_view path);

// Null: unknown method. A prefix "v3/" is ignored. `of_futures`: in the WebSocket API for perpetual contracts,
// which shares only the methods of the session with that for spot.
[[nodiscard]] const Endpoint* FindEndpoint(std::string_view method_name, bool of_futures = false);

}  // namespace lockstep
