#include "gateway/api/endpoint.h"

#include <array>
#include <span>
#include <string_view>

#include "net/http_request.h"

namespace lockstep {
namespace {

using enum HttpMethod;
constexpr HttpMethod kNotRest = HttpMethod::kOther;
constexpr Security kPublic = Security::kPublic;
constexpr Security kRead = Security::kRead;
constexpr Security kTrade = Security::kTrade;
using Id = EndpointId;

constexpr auto kEndpoints = std::to_array<Endpoint>({
    // Order endpoints come first, because the search is linear.
    {Id::kPlaceOrder, kPost, "/api/v3/order", "order.place", kTrade, 0},
    {Id::kCancelOrder, kDelete, "/api/v3/order", "order.cancel", kTrade, 0},
    {Id::kOrderStatus, kGet, "/api/v3/order", "order.status", kRead, 4},
    {Id::kCancelReplace, kPost, "/api/v3/order/cancelReplace", "order.cancelReplace", kTrade, 0},
    {Id::kAmendOrder, kPut, "/api/v3/order/amend/keepPriority", "order.amend.keepPriority", kTrade,
     4},
    {Id::kAmendments, kGet, "/api/v3/order/amendments", "order.amendments", kRead, 4},
    {Id::kTestOrder, kPost, "/api/v3/order/test", "order.test", kTrade, 1},
    {Id::kOpenOrders, kGet, "/api/v3/openOrders", "openOrders.status", kRead, 6},
    {Id::kCancelOpenOrders, kDelete, "/api/v3/openOrders", "openOrders.cancelAll", kTrade, 0},
    {Id::kCancelAllAfter, kPost, "/api/v3/countdownCancelAll", "openOrders.cancelAllAfter", kTrade,
     1},
    {Id::kPlaceBatch, kPost, "/api/v3/batchOrders", "", kTrade, 0},
    {Id::kCancelBatch, kDelete, "/api/v3/batchOrders", "", kTrade, 0},
    {Id::kAllOrders, kGet, "/api/v3/allOrders", "allOrders", kRead, 20},
    {Id::kPlaceOldOco, kPost, "/api/v3/order/oco", "orderList.place", kTrade, 0},
    {Id::kPlaceOco, kPost, "/api/v3/orderList/oco", "orderList.place.oco", kTrade, 0},
    {Id::kPlaceOto, kPost, "/api/v3/orderList/oto", "orderList.place.oto", kTrade, 0},
    {Id::kPlaceOtoco, kPost, "/api/v3/orderList/otoco", "orderList.place.otoco", kTrade, 0},
    {Id::kPlaceOpo, kPost, "/api/v3/orderList/opo", "orderList.place.opo", kTrade, 0},
    {Id::kPlaceOpoco, kPost, "/api/v3/orderList/opoco", "orderList.place.opoco", kTrade, 0},
    {Id::kCancelOrderList, kDelete, "/api/v3/orderList", "orderList.cancel", kTrade, 0},
    {Id::kOrderList, kGet, "/api/v3/orderList", "orderList.status", kRead, 4},
    {Id::kOpenOrderLists, kGet, "/api/v3/openOrderList", "openOrderLists.status", kRead, 6},
    {Id::kAllOrderLists, kGet, "/api/v3/allOrderList", "allOrderLists", kRead, 20},
    {Id::kMyTrades, kGet, "/api/v3/myTrades", "myTrades", kRead, 20},
    {Id::kPreventedMatches, kGet, "/api/v3/myPreventedMatches", "myPreventedMatches", kRead, 20},
    {Id::kAllocations, kGet, "/api/v3/myAllocations", "myAllocations", kRead, 20},
    {Id::kMyFilters, kGet, "/api/v3/myFilters", "myFilters", kRead, 40},
    {Id::kAccount, kGet, "/api/v3/account", "account.status", kRead, 20},
    {Id::kOrderRateLimit, kGet, "/api/v3/rateLimit/order", "account.rateLimits.orders", kRead, 40},
    {Id::kCommission, kGet, "/api/v3/account/commission", "account.commission", kRead, 20},
    {Id::kTradeFees, kGet, "/sapi/v1/asset/tradeFee", "", kRead, 1},
    {Id::kDelistSchedule, kGet, "/sapi/v1/spot/delist-schedule", "", Security::kKey, 10},
    {Id::kTransfer, kPost, "/sapi/v1/asset/transfer", "", Security::kTransfer, 1},
    {Id::kTransferHistory, kGet, "/sapi/v1/asset/transfer", "", kRead, 1},
    {Id::kAssetDetail, kGet, "/sapi/v1/asset/assetDetail", "", kRead, 1},
    {Id::kApiRestrictions, kGet, "/sapi/v1/account/apiRestrictions", "", kRead, 1},
    {Id::kAccountInfo, kGet, "/sapi/v1/account/info", "", kRead, 1},
    {Id::kAccountStatus, kGet, "/sapi/v1/account/status", "", kRead, 1},
    {Id::kUserAssets, kPost, "/sapi/v3/asset/getUserAsset", "", kRead, 5},
    {Id::kCoins, kGet, "/sapi/v1/capital/config/getall", "", kRead, 10},
    {Id::kDepositAddress, kGet, "/sapi/v1/capital/deposit/address", "", kRead, 10},
    {Id::kDepositAddressList, kGet, "/sapi/v1/capital/deposit/address/list", "", kRead, 10},
    {Id::kDeposits, kGet, "/sapi/v1/capital/deposit/hisrec", "", kRead, 10},
    {Id::kApplyWithdrawal, kPost, "/sapi/v1/capital/withdraw/apply", "", Security::kWithdraw, 1},
    {Id::kCancelWithdrawal, kPost, "/sapi/v1/capital/withdraw/cancel", "", Security::kWithdraw, 1},
    {Id::kWithdrawals, kGet, "/sapi/v1/capital/withdraw/history", "", kRead, 10},
    {Id::kAllowlist, kGet, "/sapi/v1/capital/withdraw/address/list", "", kRead, 10},
    {Id::kAllowAddress, kPost, "/sapi/v1/capital/withdraw/address", "", Security::kWithdraw, 10},
    {Id::kDisallowAddress, kDelete, "/sapi/v1/capital/withdraw/address", "", Security::kWithdraw,
     10},
    {Id::kFiatOrders, kGet, "/sapi/v1/fiat/orders", "", kRead, 10},
    {Id::kSubAccounts, kGet, "/sapi/v1/sub-account/list", "", kRead, 1},
    {Id::kSubAccountTransfer, kPost, "/sapi/v1/sub-account/universalTransfer", "",
     Security::kTransfer, 1},
    {Id::kSubAccountTransfers, kGet, "/sapi/v1/sub-account/universalTransfer", "", kRead, 10},
    {Id::kLiabilityProof, kGet, "/sapi/v1/account/liabilityProof", "", kRead, 10},
    {Id::kStatement, kGet, "/sapi/v1/account/statement", "", kRead, 5},
    {Id::kSystemStatus, kGet, "/sapi/v1/system/status", "", kPublic, 1},
    {Id::kPing, kGet, "/api/v3/ping", "ping", kPublic, 1},
    {Id::kTime, kGet, "/api/v3/time", "time", kPublic, 1},
    {Id::kExchangeInfo, kGet, "/api/v3/exchangeInfo", "exchangeInfo", kPublic, 20},
    {Id::kDepth, kGet, "/api/v3/depth", "depth", kPublic, 5},
    {Id::kTrades, kGet, "/api/v3/trades", "trades.recent", kPublic, 25},
    {Id::kTrades, kGet, "/api/v1/trades", "", kPublic, 25},
    {Id::kHistoricalTrades, kGet, "/api/v3/historicalTrades", "trades.historical", kPublic, 25},
    {Id::kAggregateTrades, kGet, "/api/v3/aggTrades", "trades.aggregate", kPublic, 4},
    {Id::kKlines, kGet, "/api/v3/klines", "klines", kPublic, 2},
    {Id::kKlines, kGet, "/api/v3/uiKlines", "uiKlines", kPublic, 2},
    {Id::kAveragePrice, kGet, "/api/v3/avgPrice", "avgPrice", kPublic, 2},
    {Id::kMarketStatus, kGet, "/api/v3/marketStatus", "", kPublic, 1},
    {Id::kTicker24h, kGet, "/api/v3/ticker/24hr", "ticker.24hr", kPublic, 2},
    {Id::kTickerPrice, kGet, "/api/v3/ticker/price", "ticker.price", kPublic, 2},
    {Id::kBookTicker, kGet, "/api/v3/ticker/bookTicker", "ticker.book", kPublic, 2},
    {Id::kWindowTicker, kGet, "/api/v3/ticker", "ticker", kPublic, 4},
    {Id::kDayTicker, kGet, "/api/v3/ticker/tradingDay", "ticker.tradingDay", kPublic, 4},
    {Id::kFuturesPlace, kPost, "/fapi/v1/order", "order.place", kTrade, 0},
    {Id::kFuturesCancel, kDelete, "/fapi/v1/order", "order.cancel", kTrade, 1},
    {Id::kFuturesOrder, kGet, "/fapi/v1/order", "order.status", kRead, 1},
    {Id::kFuturesOpenOrder, kGet, "/fapi/v1/openOrder", "", kRead, 1},
    {Id::kFuturesOpenOrders, kGet, "/fapi/v1/openOrders", "", kRead, 1},
    {Id::kFuturesCancelAll, kDelete, "/fapi/v1/allOpenOrders", "", kTrade, 1},
    {Id::kFuturesAllOrders, kGet, "/fapi/v1/allOrders", "", kRead, 5},
    {Id::kFuturesAmendments, kGet, "/fapi/v1/orderAmendment", "", kRead, 1},
    {Id::kOrderRateLimit, kGet, "/fapi/v1/rateLimit/order", "", kRead, 1},
    {Id::kFuturesTrades, kGet, "/fapi/v1/userTrades", "", kRead, 5},
    {Id::kPositionsV2, kGet, "/fapi/v2/positionRisk", "account.position", kRead, 5},
    {Id::kPositionsV3, kGet, "/fapi/v3/positionRisk", "v2/account.position", kRead, 5},
    {Id::kFuturesAccountV2, kGet, "/fapi/v2/account", "account.status", kRead, 5},
    {Id::kFuturesAccountV3, kGet, "/fapi/v3/account", "v2/account.status", kRead, 5},
    {Id::kFuturesBalance, kGet, "/fapi/v2/balance", "account.balance", kRead, 5},
    {Id::kFuturesBalance, kGet, "/fapi/v3/balance", "v2/account.balance", kRead, 5},
    {Id::kPositionMode, kGet, "/fapi/v1/positionSide/dual", "", kRead, 30},
    {Id::kSetPositionMode, kPost, "/fapi/v1/positionSide/dual", "", kTrade, 1},
    {Id::kAssetsMode, kGet, "/fapi/v1/multiAssetsMargin", "", kRead, 30},
    {Id::kBrackets, kGet, "/fapi/v1/leverageBracket", "", kRead, 1},
    {Id::kFuturesCommission, kGet, "/fapi/v1/commissionRate", "", kRead, 20},
    {Id::kSetLeverage, kPost, "/fapi/v1/leverage", "", kTrade, 1},
    {Id::kSetMarginType, kPost, "/fapi/v1/marginType", "", kTrade, 1},
    {Id::kAdjustMargin, kPost, "/fapi/v1/positionMargin", "", kTrade, 1},
    {Id::kMarginHistory, kGet, "/fapi/v1/positionMargin/history", "", kRead, 1},
    {Id::kPayInsuranceFund, kPost, "/fapi/v1/fundPayment", "", Security::kTransfer, 1},
    {Id::kPostPrice, kPost, "/fapi/v1/feedPrice", "", Security::kFeed, 1},
    {Id::kFuturesTest, kPost, "/fapi/v1/order/test", "", kTrade, 1},
    {Id::kFuturesModify, kPut, "/fapi/v1/order", "order.modify", kTrade, 0},
    {Id::kFuturesPlaceBatch, kPost, "/fapi/v1/batchOrders", "", kTrade, 5},
    {Id::kFuturesModifyBatch, kPut, "/fapi/v1/batchOrders", "", kTrade, 5},
    {Id::kFuturesCancelBatch, kDelete, "/fapi/v1/batchOrders", "", kTrade, 1},
    {Id::kFuturesCountdown, kPost, "/fapi/v1/countdownCancelAll", "", kTrade, 10},
    {Id::kForcedOrders, kGet, "/fapi/v1/forceOrders", "", kRead, 20},
    {Id::kPlaceAlgo, kPost, "/fapi/v1/algoOrder", "algoOrder.place", kTrade, 0},
    {Id::kCancelAlgo, kDelete, "/fapi/v1/algoOrder", "algoOrder.cancel", kTrade, 1},
    {Id::kAlgoOrder, kGet, "/fapi/v1/algoOrder", "", kRead, 1},
    {Id::kOpenAlgoOrders, kGet, "/fapi/v1/openAlgoOrders", "", kRead, 1},
    {Id::kAllAlgoOrders, kGet, "/fapi/v1/allAlgoOrders", "", kRead, 5},
    {Id::kCancelAlgoOrders, kDelete, "/fapi/v1/algoOpenOrders", "", kTrade, 1},
    {Id::kIncome, kGet, "/fapi/v1/income", "", kRead, 30},
    {Id::kSymbolConfig, kGet, "/fapi/v1/symbolConfig", "", kRead, 5},
    {Id::kAccountConfig, kGet, "/fapi/v1/accountConfig", "", kRead, 5},
    {Id::kDeleveragingRanks, kGet, "/fapi/v1/adlQuantile", "", kRead, 5},
    {Id::kListenKey, kPost, "/fapi/v1/listenKey", "userDataStream.start", Security::kKey, 1},
    {Id::kListenKey, kPut, "/fapi/v1/listenKey", "userDataStream.ping", Security::kKey, 1},
    {Id::kCloseListenKey, kDelete, "/fapi/v1/listenKey", "userDataStream.stop", Security::kKey, 1},
    {Id::kFundingRates, kGet, "/fapi/v1/fundingRate", "", kPublic, 1},
    {Id::kFundingInfo, kGet, "/fapi/v1/fundingInfo", "", kPublic, 1},
    {Id::kMarkKlines, kGet, "/fapi/v1/markPriceKlines", "", kPublic, 5},
    {Id::kIndexKlines, kGet, "/fapi/v1/indexPriceKlines", "", kPublic, 5},
    {Id::kPremiumKlines, kGet, "/fapi/v1/premiumIndexKlines", "", kPublic, 5},
    {Id::kOpenInterest, kGet, "/fapi/v1/openInterest", "", kPublic, 1},
    {Id::kContractStatus, kGet, "/fapi/v1/marketStatus", "", kPublic, 1},
    {Id::kOpenInterestHistory, kGet, "/futures/data/openInterestHist", "", kPublic, 1},
    {Id::kConstituents, kGet, "/fapi/v1/constituents", "", kPublic, 2},
    {Id::kInsuranceFunds, kGet, "/fapi/v1/insuranceBalance", "", kPublic, 1},
    {Id::kFuturesTransfer, kPost, "/sapi/v1/futures/transfer", "", Security::kTransfer, 1},
    {Id::kPremiumIndex, kGet, "/fapi/v1/premiumIndex", "", kPublic, 1},
    {Id::kDepth, kGet, "/fapi/v1/depth", "depth", kPublic, 10},
    {Id::kTrades, kGet, "/fapi/v1/trades", "", kPublic, 5},
    {Id::kHistoricalTrades, kGet, "/fapi/v1/historicalTrades", "", kPublic, 200},
    {Id::kAggregateTrades, kGet, "/fapi/v1/aggTrades", "", kPublic, 20},
    {Id::kKlines, kGet, "/fapi/v1/klines", "", kPublic, 5},
    {Id::kContinuousKlines, kGet, "/fapi/v1/continuousKlines", "", kPublic, 5},
    {Id::kTicker24h, kGet, "/fapi/v1/ticker/24hr", "", kPublic, 1},
    {Id::kTickerPrice, kGet, "/fapi/v1/ticker/price", "", kPublic, 1},
    {Id::kTickerPrice, kGet, "/fapi/v2/ticker/price", "ticker.price", kPublic, 1},
    {Id::kBookTicker, kGet, "/fapi/v1/ticker/bookTicker", "ticker.book", kPublic, 2},
    // Client libraries call these by default on startup, and abort if one fails.
    {Id::kPing, kGet, "/fapi/v1/ping", "", kPublic, 1},
    {Id::kTime, kGet, "/fapi/v1/time", "", kPublic, 1},
    {Id::kFuturesInfo, kGet, "/fapi/v1/exchangeInfo", "", kPublic, 1},
    {Id::kPing, kGet, "/dapi/v1/ping", "", kPublic, 1},
    {Id::kTime, kGet, "/dapi/v1/time", "", kPublic, 1},
    {Id::kEmptyMarket, kGet, "/dapi/v1/exchangeInfo", "", kPublic, 1},
    {Id::kEmptyList, kGet, "/sapi/v1/margin/allPairs", "", kRead, 1},
    {Id::kEmptyList, kGet, "/sapi/v1/margin/isolated/allPairs", "", kRead, 1},
    // Accounting tools read every product's balances and history, and abort if one fails.
    {Id::kEmptyList, kPost, "/sapi/v1/asset/get-funding-asset", "", kRead, 1},
    {Id::kEmptyList, kGet, "/sapi/v1/bswap/liquidity", "", kRead, 1},
    {Id::kEmptyList, kGet, "/dapi/v1/balance", "", kRead, 1},
    {Id::kEmptyRows, kGet, "/sapi/v1/asset/assetDividend", "", kRead, 10},
    {Id::kEmptyRows, kGet, "/sapi/v1/simple-earn/flexible/position", "", kRead, 1},
    {Id::kEmptyRows, kGet, "/sapi/v1/simple-earn/locked/position", "", kRead, 1},
    {Id::kEmptyRows, kGet, "/sapi/v1/simple-earn/flexible/history/rewardsRecord", "", kRead, 1},
    {Id::kEmptyRows, kGet, "/sapi/v1/simple-earn/locked/history/rewardsRecord", "", kRead, 1},
    {Id::kEmptyData, kGet, "/sapi/v1/fiat/payments", "", kRead, 1},
    {Id::kEmptyData, kGet, "/sapi/v1/pay/transactions", "", kRead, 1},
    {Id::kNoConversions, kGet, "/sapi/v1/convert/tradeFlow", "", kRead, 1},
    {Id::kNoDust, kGet, "/sapi/v1/asset/dribblet", "", kRead, 1},
    {Id::kNoCollateral, kGet, "/sapi/v1/futures/loan/wallet", "", kRead, 1},
    {Id::kSubscribeUserData, kNotRest, "", "userDataStream.subscribe.signature", kRead, 2},
    {Id::kUnsubscribeUserData, kNotRest, "", "userDataStream.unsubscribe", kPublic, 2},
    {Id::kSubscribeBySession, kNotRest, "", "userDataStream.subscribe", kPublic, 2},
    {Id::kListSubscriptions, kNotRest, "", "session.subscriptions", kPublic, 2},
    {Id::kLogon, kNotRest, "", "session.logon", kRead, 2},
    {Id::kSessionStatus, kNotRest, "", "session.status", kPublic, 2},
    {Id::kLogout, kNotRest, "", "session.logout", kPublic, 2},
});

}  // namespace

std::span<const Endpoint> Endpoints() { return kEndpoints; }

EndpointMatch FindEndpoint(HttpMethod method, std::string_view path) {
  EndpointMatch match;
  for (const Endpoint& endpoint : kEndpoints) {
    if (endpoint.method != kNotRest && endpoint.path == path) {
      match.path_known = true;
      if (endpoint.method == method) {
        match.endpoint = &endpoint;
        break;
      }
    }
  }
  return match;
}

const Endpoint* FindEndpoint(std::string_view method_name, bool is_futures) {
  if (method_name.starts_with("v3/")) {
    method_name.remove_prefix(3);
  }
  for (const Endpoint& endpoint : kEndpoints) {
    if (!endpoint.name.empty() && endpoint.name == method_name &&
        (IsFutures(endpoint) == is_futures || endpoint.id == Id::kLogon ||
         endpoint.id == Id::kSessionStatus || endpoint.id == Id::kLogout)) {
      return &endpoint;
    }
  }
  return nullptr;
}

}  // namespace lockstep
