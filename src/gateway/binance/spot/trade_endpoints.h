// The endpoints that place, amend and cancel spot orders.
#pragma once

#include <functional>

#include "gateway/binance/common/endpoint_group.h"

namespace lockstep {

class TradeEndpoints : public EndpointGroup {
 public:
  using EndpointGroup::EndpointGroup;

  void Place(const ApiCall& call, ParameterReader& reader);
  void Test(const ApiCall& call, ParameterReader& reader);
  void Cancel(const ApiCall& call, ParameterReader& reader);
  void CancelOpenOrders(const ApiCall& call, ParameterReader& reader);
  void CancelAllAfter(const ApiCall& call, ParameterReader& reader);
  void Amend(const ApiCall& call, ParameterReader& reader);
  void CancelReplace(const ApiCall& call, ParameterReader& reader);

 private:
  // Calls `then` with whether to submit the cancel. Before kRulesOfCancelRestrictions the engine
  // ignores restrictions, so this queries the order's status first.
  void CheckRestrictions(const ApiCall& call, const CancelRequest& request,
                         std::function<void(bool)> then);
  void SubmitCancelReplace(const ApiCall& call, const CancelReplaceRequest& request);
  // The restrictions forbid the cancel. With ALLOW_FAILURE, the new order is still placed.
  void ReplaceWithoutCancel(const ApiCall& call, const CancelReplaceRequest& request);
  // The account is over its order rate limit, and the request allows the cancel alone.
  void CancelOnly(const ApiCall& call, const CancelReplaceRequest& request, ApiResponse over_limit);
};

}  // namespace lockstep
