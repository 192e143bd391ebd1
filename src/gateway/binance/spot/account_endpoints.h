// Signed spot queries: one account's orders, trades, balances, rate limits and fees.
#pragma once

#include "gateway/binance/common/endpoint_group.h"

namespace lockstep {

class AccountEndpoints : public EndpointGroup {
 public:
  using EndpointGroup::EndpointGroup;

  void OrderStatus(const ApiCall& call, ParameterReader& reader);
  void OpenOrders(const ApiCall& call, ParameterReader& reader);
  void AllOrders(const ApiCall& call, ParameterReader& reader);
  void Amendments(const ApiCall& call, ParameterReader& reader);
  void PreventedMatches(const ApiCall& call, ParameterReader& reader);
  void MyTrades(const ApiCall& call, ParameterReader& reader);
  // Only smart order routing creates allocations, so a valid request gets an empty list.
  void Allocations(const ApiCall& call, ParameterReader& reader);
  // No account has filters of its own, so these are the symbol's.
  void MyFilters(const ApiCall& call, ParameterReader& reader);
  void Account(const ApiCall& call, ParameterReader& reader);
  void OrderRateLimit(const ApiCall& call, ParameterReader& reader);
  void Commission(const ApiCall& call, ParameterReader& reader);
  // Covers one symbol, or all that this cluster trades.
  void TradeFees(const ApiCall& call, ParameterReader& reader);
};

}  // namespace lockstep
