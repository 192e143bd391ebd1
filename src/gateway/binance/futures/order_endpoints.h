// The endpoints that place, modify, cancel and query futures orders.
#pragma once

#include "gateway/binance/common/endpoint_group.h"

namespace lockstep {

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

 private:
  void Submit(const ApiCall& call, const PlaceRequest& request);
};

}  // namespace lockstep
