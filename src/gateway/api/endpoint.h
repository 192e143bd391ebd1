// The table of endpoints, for REST (method and path) and the WebSocket API (method name).
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "net/web_handler.h"

namespace lockstep {

// Add new endpoints at the end. These numbers are part of request ids, so nodes of different
// versions must agree on them; otherwise a request that is retried during an upgrade executes
// twice.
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
  kEmptyList,    // for features that this exchange lacks, such as margin trading: []
  kEmptyMarket,  // for a whole market that it lacks: {"symbols":[]}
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
  kPositionsV2,
  kPositionsV3,
  kFuturesAccountV2,
  kFuturesAccountV3,
  kFuturesBalance,
  kPositionMode,
  kSetPositionMode,
  kAssetsMode,
  kBrackets,
  kFuturesCommission,
  kSetLeverage,
  kSetMarginType,
  kAdjustMargin,
  kPayInsuranceFund,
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
  kFuturesOpenOrder,
  kMarginHistory,
  kFuturesAmendments,
  kOpenInterestHistory,
  kContinuousKlines,
  kConstituents,
  kSystemStatus,
  kApiRestrictions,
  kAssetDetail,
  kMyFilters,
  kAllocations,
  kCoins,
  kDepositAddress,
  kDeposits,
  kApplyWithdrawal,
  kCancelWithdrawal,
  kWithdrawals,
  kAllowlist,
  kAllowAddress,
  kDisallowAddress,
  kSubAccounts,
  kSubAccountTransfer,
  kSubAccountTransfers,
  kLiabilityProof,
  kStatement,
  kMarketStatus,
  kContractStatus,
  kDelistSchedule,
  kFiatOrders,
  kDepositAddressList,
  kUserAssets,
  kAccountInfo,
  kAccountStatus,
  // Like kEmptyList, for the products whose lists are inside an object.
  kEmptyRows,
  kEmptyData,
  kNoConversions,
  kNoDust,
  kNoCollateral,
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
  kWithdraw,  // signed, with kPermissionWithdraw
  kKey,       // unsigned, with an API key that has kPermissionRead
};
// Returns whether the endpoint submits a command. A command executes once, even if it is resent.
[[nodiscard]] constexpr bool IsCommand(Security security) {
  return security == Security::kTrade || security == Security::kTransfer ||
         security == Security::kFeed || security == Security::kWithdraw;
}

struct Endpoint {
  EndpointId id;
  HttpMethod method;      // kOther: not available over REST
  std::string_view path;  // "/api/v3/order"
  std::string_view name;  // "order.place"; empty: not available over the WebSocket API
  Security security;
  std::uint32_t weight;  // with one symbol and the default limit; see RequestWeight
};

[[nodiscard]] std::span<const Endpoint> Endpoints();

[[nodiscard]] constexpr bool IsFutures(const Endpoint& endpoint) {
  return endpoint.path.starts_with("/fapi/") || endpoint.path.starts_with("/futures/");
}

struct EndpointMatch {
  const Endpoint* endpoint = nullptr;  // null: not found
  bool path_known = false;             // the path exists, with another method
};
[[nodiscard]] EndpointMatch FindEndpoint(HttpMethod method, std::string_view path);

// Finds a WebSocket API method, ignoring a "v3/" prefix; null if it is unknown. The futures API and
// the spot API share only the session methods.
[[nodiscard]] const Endpoint* FindEndpoint(std::string_view method_name, bool is_futures = false);

}  // namespace lockstep
