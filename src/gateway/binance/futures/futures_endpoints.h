// The endpoints of /fapi that differ from those of spot: prices, orders, holdings, and settings of perpetual
// contracts.
//
// Threads: the trading loop.
#pragma once

#include <functional>
#include <vector>

#include "gateway/api/api_call.h"
#include "gateway/api/engine_queries.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/common/gateway_state.h"
#include "gateway/binance/common/history_access.h"
#include "gateway/binance/common/order_submitter.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

class FuturesEndpoints {
 public:
  struct Parts {
    GatewayState& state;
    OrderSubmitter& desk;
    HistoryAccess& history;
    EngineQueries& queries;
  };
  explicit FuturesEndpoints(const Parts& parts) : parts_(parts) {}

  // Each answers `call`, now or later. Authorization has already read its parameters from `reader`.

  // False: the endpoint is not one of these, and nothing was done.
  [[nodiscard]] bool Serve(const ApiCall& call, ParameterReader& reader);
  // Also for the orders of a batch.
  void Place(const ApiCall& call, ParameterReader& reader);
  void Modify(const ApiCall& call, ParameterReader& reader);
  void Cancel(const ApiCall& call, ParameterReader& reader);
  // Between the account's spot and futures wallets. `into`: the futures wallet.
  void MoveWallet(const ApiCall& call, ParameterReader& reader, bool into);

 private:
  static constexpr int kLongestLookupHours = 7 * 24;
  using Write = std::function<void(JsonWriter&)>;

  // ---- futures_endpoints.cc ----
  [[nodiscard]] static ApiResponse AnswerWith(const ApiCall& call, const Write& write);
  // `one`, or all if it is null; ordered by id.
  [[nodiscard]] std::vector<const SymbolInfo*> Contracts(const SymbolInfo* one = nullptr) const;
  [[nodiscard]] std::vector<SymbolId> ContractIds(const SymbolInfo* one) const;
  [[nodiscard]] const SymbolInfo& ContractWith(SymbolId id) const {
    return *parts_.state.reference.FindSymbol(id);
  }

  // ---- futures_market_endpoints.cc ----
  void ExchangeInfo(const ApiCall& call, ParameterReader& reader);
  void PremiumIndex(const ApiCall& call, ParameterReader& reader);
  // What a feed says about the price of a contract. The account is the feed.
  void PostPrice(const ApiCall& call, ParameterReader& reader);
  void FundingRates(const ApiCall& call, ParameterReader& reader);
  void FundingInfo(const ApiCall& call, ParameterReader& reader);
  void Klines(const ApiCall& call, ParameterReader& reader);
  void OpenInterest(const ApiCall& call, ParameterReader& reader);
  void InsuranceFunds(const ApiCall& call, ParameterReader& reader);
  void Brackets(const ApiCall& call, ParameterReader& reader);

  // ---- order_endpoints.cc ----
  // For orders with and without a trigger.
  void Submit(const ApiCall& call, const PlaceRequest& request);
  void Test(const ApiCall& call, ParameterReader& reader);
  void CancelAll(const ApiCall& call, ParameterReader& reader);
  void OrderStatus(const ApiCall& call, ParameterReader& reader);
  void OpenOrders(const ApiCall& call, ParameterReader& reader);
  void AllOrders(const ApiCall& call, ParameterReader& reader);
  void ForcedOrders(const ApiCall& call, ParameterReader& reader);
  void Trades(const ApiCall& call, ParameterReader& reader);

  // ---- algo_endpoints.cc: orders with a trigger ----
  void PlaceAlgo(const ApiCall& call, ParameterReader& reader);
  void CancelAlgo(const ApiCall& call, ParameterReader& reader);
  void AlgoOrder(const ApiCall& call, ParameterReader& reader);
  void OpenAlgoOrders(const ApiCall& call, ParameterReader& reader);
  void AllAlgoOrders(const ApiCall& call, ParameterReader& reader);
  void CancelAlgoWith(const ApiCall& call, const SymbolInfo& symbol, OrderId order);

  // ---- futures_account_endpoints.cc ----
  void Positions(const ApiCall& call, ParameterReader& reader);
  void Account(const ApiCall& call, ParameterReader& reader);
  void Balance(const ApiCall& call, ParameterReader& reader);
  void PositionMode(const ApiCall& call, ParameterReader& reader);
  void AssetsMode(const ApiCall& call, ParameterReader& reader);
  void SymbolConfig(const ApiCall& call, ParameterReader& reader);
  void AccountConfig(const ApiCall& call, ParameterReader& reader);
  void DeleveragingRanks(const ApiCall& call, ParameterReader& reader);
  void Commission(const ApiCall& call, ParameterReader& reader);
  void Income(const ApiCall& call, ParameterReader& reader);
  void ListenKey(const ApiCall& call, ParameterReader& reader);
  // Asks for the account's holdings and answers with what `write` makes of them. They have a row for
  // each contract and side; with `one`, only for that contract.
  void AnswerHoldings(const ApiCall& call, const SymbolInfo* one,
                      std::function<void(JsonWriter&, const QueryResponse&)> write);

  // ---- setting_endpoints.cc ----
  void SetLeverage(const ApiCall& call, ParameterReader& reader);
  void SetMarginType(const ApiCall& call, ParameterReader& reader);
  void SetPositionMode(const ApiCall& call, ParameterReader& reader);
  void MoveMargin(const ApiCall& call, ParameterReader& reader);
  void PayFund(const ApiCall& call, ParameterReader& reader);
  // Sends the change, and answers with `done` or with the engine's refusal. `no_change`: what the
  // refusal NOTHING_TO_CHANGE means here.
  struct Responses {
    std::function<void(JsonWriter&, const ChangedPosition&)> done;
    ApiError no_change = {};
    ApiError has_orders = {};
    ApiError has_position = {};
  };
  void Change(const ApiCall& call, const PositionRequest& request, Responses responses);

  Parts parts_;
};

}  // namespace lockstep
