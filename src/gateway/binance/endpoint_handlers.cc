#include "gateway/binance/endpoint_handlers.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "auth/key_store.h"
#include "auth/listen_keys.h"
#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/endpoint.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/batch_endpoints.h"
#include "gateway/binance/common/endpoint_group.h"
#include "gateway/binance/futures/algo_endpoints.h"
#include "gateway/binance/futures/futures_account_endpoints.h"
#include "gateway/binance/futures/futures_history_endpoints.h"
#include "gateway/binance/futures/order_endpoints.h"
#include "gateway/binance/futures/setting_endpoints.h"
#include "gateway/binance/spot/account_endpoints.h"
#include "gateway/binance/spot/list_endpoints.h"
#include "gateway/binance/spot/order_parameters.h"
#include "gateway/binance/spot/trade_endpoints.h"
#include "gateway/binance/wallet/payment_history_endpoints.h"
#include "gateway/binance/wallet/wallet_endpoints.h"
#include "gateway/cluster_membership.h"
#include "history/api/history.h"
#include "market_data/stream_feed.h"
#include "net/io_thread.h"
#include "protocol/contracts.h"

namespace lockstep {
namespace {

// Returns a handler that calls `(group.*method)(call, reader, arguments...)`.
template <class Group, class Method, class... Arguments>
EndpointHandler Bind(Group& group, Method method, const Arguments&... arguments) {
  return [&group, method, arguments...](const ApiCall& call, ParameterReader& reader) {
    (group.*method)(call, reader, arguments...);
  };
}

// Returns a handler that ignores its parameters and always responds with `body`.
EndpointHandler FixedResponse(std::string_view body) {
  return [body](const ApiCall& call, ParameterReader& /*reader*/) {
    call.reply->Send({.body = std::string(body)});
  };
}

// These parameters belong to a transfer between clusters.
void ForbidClusterNames(ParameterReader& reader) {
  reader.Forbid("fromSymbol");
  reader.Forbid("toSymbol");
}

}  // namespace

EndpointHandlers::EndpointHandlers(const EndpointContext& context, StreamFeed& feed,
                                   ListenKeys& listen_keys, IoThread& trading, const KeyStore& keys,
                                   const std::string& data_directory, ClusterMembership* cluster,
                                   CapitalEndpoints::IsWitnessed is_witnessed)
    : context_(context),
      market_(context, feed, trading),
      exchange_info_(context.state, trading),
      futures_market_(context, trading),
      listen_keys_(listen_keys, context.state.clock, trading),
      capital_(context, keys, cluster, trading, std::move(is_witnessed)),
      sub_accounts_(context, keys),
      statements_(context, trading, data_directory) {
  // The WebSocket session handles its own methods, so they have no row.
  handlers_.fill([](const ApiCall& call, ParameterReader& /*reader*/) {
    call.Reject(MakeError(ErrorKind::kUnsupportedOperation));
  });
  for (const std::vector<Row>& table :
       {MarketTable(), SpotTable(), FuturesTable(), WalletTable()}) {
    for (const Row& row : table) {
      handlers_[static_cast<std::uint8_t>(row.id)] = row.handler;
    }
  }
}

void EndpointHandlers::Dispatch(const ApiCall& call, ParameterReader& reader) {
  if (call.fetch != nullptr && call.endpoint->id == EndpointId::kSubAccountTransfer) {
    return sub_accounts_.AsPayer(
        call, reader,
        [this](const ApiCall& payer, const auto& /*transfer*/) { transfer_.Fetch(payer); });
  }
  if (call.fetch != nullptr) {
    return transfer_.Fetch(call);
  }
  handlers_[static_cast<std::uint8_t>(call.endpoint->id)](call, reader);
}

std::vector<EndpointHandlers::Row> EndpointHandlers::MarketTable() {
  using enum EndpointId;
  using Market = MarketEndpoints;
  return {
      {kPing, Bind(market_, &Market::Ping)},
      {kTime, Bind(market_, &Market::Time)},
      {kDepth, Bind(market_, &Market::Depth)},
      {kTrades, Bind(market_, &Market::Trades, /*historical=*/false)},
      {kHistoricalTrades, Bind(market_, &Market::Trades, /*historical=*/true)},
      {kAggregateTrades, Bind(market_, &Market::AggregateTrades)},
      {kKlines, Bind(market_, &Market::Klines)},
      {kContinuousKlines, Bind(market_, &Market::ContinuousKlines)},
      {kAveragePrice, Bind(market_, &Market::AveragePrice)},
      {kDelistSchedule, Bind(market_, &Market::DelistSchedule)},
      {kMarketStatus, Bind(market_, &Market::MarketStatus)},
      {kTicker24h, Bind(market_, &Market::Ticker24h)},
      {kTickerPrice, Bind(market_, &Market::Ticker, MarketQueryKind::kTickerPrice)},
      {kBookTicker, Bind(market_, &Market::Ticker, MarketQueryKind::kBookTicker)},
      {kWindowTicker, Bind(market_, &Market::WindowTicker, /*trading_day=*/false)},
      {kDayTicker, Bind(market_, &Market::WindowTicker, /*trading_day=*/true)},
      {kEmptyList, FixedResponse("[]")},
      {kEmptyMarket, FixedResponse(R"({"timezone":"UTC","rateLimits":[],"exchangeFilters":[],)"
                                   R"("assets":[],"symbols":[]})")},
  };
}

std::vector<EndpointHandlers::Row> EndpointHandlers::SpotTable() {
  using enum EndpointId;
  const EndpointHandler place = Bind(trade_, &TradeEndpoints::Place);
  const EndpointHandler cancel = Bind(trade_, &TradeEndpoints::Cancel);
  return {
      {kPlaceOrder, place},
      {kCancelOrder, cancel},
      {kPlaceBatch, Bind(batch_, &BatchEndpoints::SubmitEach, place)},
      {kCancelBatch, Bind(batch_, &BatchEndpoints::CancelEach, cancel)},
      {kTestOrder, Bind(trade_, &TradeEndpoints::Test)},
      {kCancelReplace, Bind(trade_, &TradeEndpoints::CancelReplace)},
      {kAmendOrder, Bind(trade_, &TradeEndpoints::Amend)},
      {kCancelOpenOrders, Bind(trade_, &TradeEndpoints::CancelOpenOrders)},
      {kCancelAllAfter, Bind(trade_, &TradeEndpoints::CancelAllAfter)},
      {kPlaceOldOco, Bind(lists_, &ListEndpoints::Place, ListKind::kOldOco)},
      {kPlaceOco, Bind(lists_, &ListEndpoints::Place, ListKind::kOco)},
      {kPlaceOto, Bind(lists_, &ListEndpoints::Place, ListKind::kOto)},
      {kPlaceOtoco, Bind(lists_, &ListEndpoints::Place, ListKind::kOtoco)},
      {kPlaceOpo, Bind(lists_, &ListEndpoints::Place, ListKind::kOpo)},
      {kPlaceOpoco, Bind(lists_, &ListEndpoints::Place, ListKind::kOpoco)},
      {kCancelOrderList, Bind(lists_, &ListEndpoints::Cancel)},
      {kOrderList, Bind(lists_, &ListEndpoints::Status)},
      {kOpenOrderLists, Bind(lists_, &ListEndpoints::Open)},
      {kAllOrderLists, Bind(lists_, &ListEndpoints::All)},
      {kOrderStatus, Bind(account_, &AccountEndpoints::OrderStatus)},
      {kOpenOrders, Bind(account_, &AccountEndpoints::OpenOrders)},
      {kAllOrders, Bind(account_, &AccountEndpoints::AllOrders)},
      {kAmendments, Bind(account_, &AccountEndpoints::Amendments)},
      {kPreventedMatches, Bind(account_, &AccountEndpoints::PreventedMatches)},
      {kMyTrades, Bind(account_, &AccountEndpoints::MyTrades)},
      {kAllocations, Bind(account_, &AccountEndpoints::Allocations)},
      {kMyFilters, Bind(account_, &AccountEndpoints::MyFilters)},
      {kAccount, Bind(account_, &AccountEndpoints::Account)},
      {kOrderRateLimit, Bind(account_, &AccountEndpoints::OrderRateLimit)},
      {kCommission, Bind(account_, &AccountEndpoints::Commission)},
      {kTradeFees, Bind(account_, &AccountEndpoints::TradeFees)},
      {kTransfer, Bind(*this, &EndpointHandlers::UniversalTransfer)},
      {kTransferHistory, Bind(*this, &EndpointHandlers::UniversalTransferHistory)},
      {kExchangeInfo, Bind(exchange_info_, &SpotExchangeInfo::Handle)},
  };
}

std::vector<EndpointHandlers::Row> EndpointHandlers::FuturesTable() {
  using enum EndpointId;
  using Orders = FuturesOrderEndpoints;
  using Accounts = FuturesAccountEndpoints;
  using Market = FuturesMarketEndpoints;
  const EndpointHandler place = Bind(futures_orders_, &Orders::Place);
  const EndpointHandler modify = Bind(futures_orders_, &Orders::Modify);
  const EndpointHandler cancel = Bind(futures_orders_, &Orders::Cancel);
  return {
      {kFuturesPlace, place},
      {kFuturesModify, modify},
      {kFuturesCancel, cancel},
      {kFuturesPlaceBatch, Bind(batch_, &BatchEndpoints::SubmitEach, place)},
      {kFuturesModifyBatch, Bind(batch_, &BatchEndpoints::SubmitEach, modify)},
      {kFuturesCancelBatch, Bind(batch_, &BatchEndpoints::CancelEach, cancel)},
      {kFuturesTest, Bind(futures_orders_, &Orders::Test)},
      {kFuturesCancelAll, Bind(futures_orders_, &Orders::CancelAll, OrderGroup::kInBook)},
      {kFuturesCountdown, Bind(futures_orders_, &Orders::Countdown)},
      {kFuturesOrder, Bind(futures_orders_, &Orders::OrderStatus, /*only_open=*/false)},
      {kFuturesOpenOrder, Bind(futures_orders_, &Orders::OrderStatus, /*only_open=*/true)},
      {kFuturesOpenOrders, Bind(futures_orders_, &Orders::OpenOrders)},
      {kFuturesAllOrders, Bind(futures_history_, &FuturesHistoryEndpoints::AllOrders)},
      {kForcedOrders, Bind(futures_history_, &FuturesHistoryEndpoints::ForcedOrders)},
      {kFuturesTrades, Bind(futures_history_, &FuturesHistoryEndpoints::Trades)},
      {kFuturesAmendments, Bind(futures_history_, &FuturesHistoryEndpoints::Modifications)},
      {kMarginHistory, Bind(futures_history_, &FuturesHistoryEndpoints::MarginChanges)},
      {kOpenInterestHistory, Bind(futures_history_, &FuturesHistoryEndpoints::OpenInterests)},
      {kPlaceAlgo, Bind(futures_orders_, &Orders::PlaceAlgo)},
      {kCancelAlgoOrders, Bind(futures_orders_, &Orders::CancelAll, OrderGroup::kWithTrigger)},
      {kCancelAlgo, Bind(algo_, &AlgoEndpoints::Cancel)},
      {kAlgoOrder, Bind(algo_, &AlgoEndpoints::OrderStatus)},
      {kOpenAlgoOrders, Bind(algo_, &AlgoEndpoints::OpenOrders)},
      {kAllAlgoOrders, Bind(algo_, &AlgoEndpoints::AllOrders)},
      {kPositionsV2, Bind(futures_account_, &Accounts::Positions, /*version=*/2)},
      {kPositionsV3, Bind(futures_account_, &Accounts::Positions, /*version=*/3)},
      {kFuturesAccountV2, Bind(futures_account_, &Accounts::Account, /*version=*/2)},
      {kFuturesAccountV3, Bind(futures_account_, &Accounts::Account, /*version=*/3)},
      {kFuturesBalance, Bind(futures_account_, &Accounts::Balance)},
      {kPositionMode, Bind(futures_account_, &Accounts::PositionMode)},
      {kAssetsMode, Bind(futures_account_, &Accounts::AssetsMode)},
      {kSymbolConfig, Bind(futures_account_, &Accounts::SymbolConfig)},
      {kAccountConfig, Bind(futures_account_, &Accounts::AccountConfig)},
      {kDeleveragingRanks, Bind(futures_account_, &Accounts::DeleveragingRanks)},
      {kFuturesCommission, Bind(futures_account_, &Accounts::Commission)},
      {kIncome, Bind(futures_account_, &Accounts::Income)},
      {kListenKey, Bind(listen_keys_, &ListenKeyEndpoints::OpenOrRenew)},
      {kCloseListenKey, Bind(listen_keys_, &ListenKeyEndpoints::Close)},
      {kSetLeverage, Bind(settings_, &SettingEndpoints::SetLeverage)},
      {kSetMarginType, Bind(settings_, &SettingEndpoints::SetMarginType)},
      {kSetPositionMode, Bind(settings_, &SettingEndpoints::SetPositionMode)},
      {kAdjustMargin, Bind(settings_, &SettingEndpoints::AdjustMargin)},
      {kPayInsuranceFund, Bind(settings_, &SettingEndpoints::PayInsuranceFund)},
      {kFuturesTransfer, Bind(settings_, &SettingEndpoints::FuturesTransfer)},
      {kFuturesInfo, Bind(futures_market_, &Market::ExchangeInfo)},
      {kPremiumIndex, Bind(futures_market_, &Market::PremiumIndex)},
      {kPostPrice, Bind(futures_market_, &Market::PostPrice)},
      {kFundingRates, Bind(futures_market_, &Market::FundingRates)},
      {kFundingInfo, Bind(futures_market_, &Market::FundingInfo)},
      {kMarkKlines, Bind(futures_market_, &Market::Klines, PriceSeries::kMark)},
      {kIndexKlines, Bind(futures_market_, &Market::Klines, PriceSeries::kIndex)},
      {kPremiumKlines, Bind(futures_market_, &Market::Klines, PriceSeries::kPremium)},
      {kOpenInterest, Bind(futures_market_, &Market::OpenInterest)},
      {kContractStatus, Bind(futures_market_, &Market::MarketStatus)},
      {kConstituents, Bind(futures_market_, &Market::Constituents)},
      {kInsuranceFunds, Bind(futures_market_, &Market::InsuranceFunds)},
      {kBrackets, Bind(futures_market_, &Market::Brackets)},
  };
}

std::vector<EndpointHandlers::Row> EndpointHandlers::WalletTable() {
  using enum EndpointId;
  return {
      {kSystemStatus, Bind(wallet_, &WalletEndpoints::SystemStatus)},
      {kApiRestrictions, Bind(wallet_, &WalletEndpoints::ApiRestrictions)},
      {kAccountInfo, Bind(wallet_, &WalletEndpoints::AccountInfo)},
      {kAccountStatus, Bind(wallet_, &WalletEndpoints::AccountStatus)},
      {kUserAssets, Bind(wallet_, &WalletEndpoints::UserAssets)},
      {kAssetDetail, Bind(wallet_, &WalletEndpoints::AssetDetail)},
      {kCoins, Bind(wallet_, &WalletEndpoints::Coins)},
      {kDepositAddress, Bind(capital_, &CapitalEndpoints::ShowDepositAddress)},
      {kDepositAddressList, Bind(capital_, &CapitalEndpoints::ShowDepositAddress)},
      {kApplyWithdrawal, Bind(capital_, &CapitalEndpoints::Withdraw)},
      {kCancelWithdrawal, Bind(capital_, &CapitalEndpoints::Cancel)},
      {kAllowlist, Bind(capital_, &CapitalEndpoints::Allowlist)},
      {kAllowAddress, Bind(capital_, &CapitalEndpoints::ChangeAllowlist, /*is_removal=*/false)},
      {kDisallowAddress, Bind(capital_, &CapitalEndpoints::ChangeAllowlist, /*is_removal=*/true)},
      {kDeposits, Bind(payments_, &PaymentHistoryEndpoints::Deposits)},
      {kWithdrawals, Bind(payments_, &PaymentHistoryEndpoints::Withdrawals)},
      {kFiatOrders, Bind(payments_, &PaymentHistoryEndpoints::FiatOrders)},
      {kSubAccounts, Bind(sub_accounts_, &SubAccountEndpoints::List)},
      {kSubAccountTransfer, Bind(sub_accounts_, &SubAccountEndpoints::Transfer)},
      {kSubAccountTransfers, Bind(sub_accounts_, &SubAccountEndpoints::Transfers)},
      {kStatement, Bind(statements_, &StatementEndpoints::Statement)},
      {kLiabilityProof, Bind(statements_, &StatementEndpoints::LiabilityProof)},
      {kEmptyRows, FixedResponse(R"({"rows":[],"total":0})")},
      {kEmptyData, FixedResponse(R"({"code":"000000","message":"success","data":[],"total":0,)"
                                 R"("success":true})")},
      {kNoConversions, FixedResponse(R"({"list":[],"moreData":false})")},
      {kNoDust, FixedResponse(R"({"total":0,"userAssetDribblets":[]})")},
      {kNoCollateral, FixedResponse(R"({"crossCollaterals":[]})")},
  };
}

void EndpointHandlers::UniversalTransferHistory(const ApiCall& call, ParameterReader& reader) {
  // ccxt derives `type` from these two, and sends them along.
  reader.Ignore("fromAccount");
  reader.Ignore("toAccount");
  const auto type = reader.Optional("type");
  if (type == "MAIN_UMFUTURE" || type == "UMFUTURE_MAIN") {
    ForbidClusterNames(reader);
    return payments_.WalletTransfers(call, reader, type == "MAIN_UMFUTURE");
  }
  transfer_.History(call, reader);
}

void EndpointHandlers::UniversalTransfer(const ApiCall& call, ParameterReader& reader) {
  const auto type = reader.Optional("type");
  if (type == "MAIN_UMFUTURE" || type == "UMFUTURE_MAIN") {
    ForbidClusterNames(reader);
    return settings_.TransferWallet(call, reader, type == "MAIN_UMFUTURE");
  }
  transfer_.Transfer(call, reader);
}

}  // namespace lockstep
