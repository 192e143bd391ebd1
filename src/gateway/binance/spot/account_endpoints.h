// The signed endpoints that only read: orders, trades, balances, limits and fees of one account.
#pragma once

#include "gateway/api/api_call.h"
#include "gateway/api/engine_queries.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/common/gateway_state.h"
#include "gateway/binance/common/history_access.h"

namespace lockstep {

class AccountEndpoints {
 public:
  AccountEndpoints(GatewayState& state, HistoryAccess& history, EngineQueries& queries)
      : state_(state), history_(history), queries_(queries) {}

  // Each answers `call`, now or later. Authorization has already read its parameters from `reader`.
  void OrderStatus(const ApiCall& call, ParameterReader& reader);
  void OpenOrders(const ApiCall& call, ParameterReader& reader);
  void AllOrders(const ApiCall& call, ParameterReader& reader);
  void Amendments(const ApiCall& call, ParameterReader& reader);
  void PreventedMatches(const ApiCall& call, ParameterReader& reader);
  void MyTrades(const ApiCall& call, ParameterReader& reader);
  void Account(const ApiCall& call, ParameterReader& reader);
  void OrderRateLimit(const ApiCall& call, ParameterReader& reader);
  void Commission(const ApiCall& call, ParameterReader& reader);
  // For one symbol, or for all that this cluster serves.
  void TradeFees(const ApiCall& call, ParameterReader& reader);

 private:
  // `one`: null: all symbols that this cluster serves.
  void SendTradeFees(const ApiCall& call, const SymbolInfo* one, const TermsInfo& terms) const;

  GatewayState& state_;
  HistoryAccess& history_;
  EngineQueries& queries_;
};

}  // namespace lockstep
