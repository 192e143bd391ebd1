// The futures endpoints that list the past: an account's orders, trades, order modifications and
// margin changes, and a contract's open interest.
#pragma once

#include "gateway/binance/common/endpoint_group.h"

namespace lockstep {

class FuturesHistoryEndpoints : public EndpointGroup {
 public:
  using EndpointGroup::EndpointGroup;

  void AllOrders(const ApiCall& call, ParameterReader& reader);
  void ForcedOrders(const ApiCall& call, ParameterReader& reader);
  void Trades(const ApiCall& call, ParameterReader& reader);
  void Modifications(const ApiCall& call, ParameterReader& reader);
  void MarginChanges(const ApiCall& call, ParameterReader& reader);
  void OpenInterests(const ApiCall& call, ParameterReader& reader);
};

}  // namespace lockstep
