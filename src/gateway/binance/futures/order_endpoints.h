// The endpoints that place, modify, cancel and query futures orders, and list their trades.
#pragma once

#include "gateway/binance/common/endpoint_group.h"

namespace lockstep {

// The maximum time between startTime and endTime in queries of orders and trades.
inline constexpr int kMaxFuturesRangeHours = 7 * 24;

class FuturesOrderEndpoints : public EndpointGroup {
 public:
  using EndpointGroup::EndpointGroup;

  void Place(const ApiCall& call, ParameterReader& reader);
  // Places a conditional order. AlgoEndpoints cancels and queries these.
  void PlaceAlgo(const ApiCall& call, ParameterReader& reader);
  void Modify(const ApiCall& call, ParameterReader& reader);
  void Cancel(const ApiCall& call, ParameterReader& reader);
  void Test(const ApiCall& call, ParameterReader& reader);
  void CancelAll(const ApiCall& call, ParameterReader& reader, OrderGroup group);
  void Countdown(const ApiCall& call, ParameterReader& reader);
  void OrderStatus(const ApiCall& call, ParameterReader& reader, bool only_open);
  void OpenOrders(const ApiCall& call, ParameterReader& reader);
  void AllOrders(const ApiCall& call, ParameterReader& reader);
  void ForcedOrders(const ApiCall& call, ParameterReader& reader);
  void Trades(const ApiCall& call, ParameterReader& reader);

 private:
  void Submit(const ApiCall& call, const PlaceRequest& request);
};

}  // namespace lockstep
