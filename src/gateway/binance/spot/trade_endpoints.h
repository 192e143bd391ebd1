// The endpoints that place, change and cancel orders.
#pragma once

#include <functional>
#include <memory>

#include "gateway/api/api_call.h"
#include "gateway/api/engine_queries.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/common/gateway_state.h"
#include "gateway/binance/common/order_submitter.h"

namespace lockstep {

class OrderQuotaGuard;

class TradeEndpoints {
 public:
  TradeEndpoints(GatewayState& state, OrderSubmitter& desk, EngineQueries& queries)
      : state_(state), desk_(desk), queries_(queries) {}

  // Answers a request that came before. False: it is new.
  [[nodiscard]] bool AnswerKnown(const ApiCall& call) { return desk_.AnswerKnown(call); }

  // Each answers `call`, now or later. Authorization has already read its parameters from `reader`.
  void Place(const ApiCall& call, ParameterReader& reader);
  void Test(const ApiCall& call, ParameterReader& reader);
  void Cancel(const ApiCall& call, ParameterReader& reader);
  void CancelOpenOrders(const ApiCall& call, ParameterReader& reader);
  void CancelAllAfter(const ApiCall& call, ParameterReader& reader);
  void Amend(const ApiCall& call, ParameterReader& reader);
  void CancelReplace(const ApiCall& call, ParameterReader& reader);

 private:
  // If the cancel depends on the order's status, asks the engine for it first. Calls `then(true)`
  // if the order may be cancelled.
  void CheckRestrictions(const ApiCall& call, const CancelRequest& request,
                         std::function<void(bool)> then);
  void SubmitPlace(const ApiCall& call, PlaceRequest request);
  void SubmitCancel(const ApiCall& call, const CancelRequest& request);
  void SubmitCancelReplace(const ApiCall& call, const CancelReplaceRequest& request);
  void AnswerCancelNotAllowed(const ApiCall& call, const CancelReplaceRequest& request);
  void CancelOnly(const ApiCall& call, const CancelReplaceRequest& request, ApiResponse over_limit);
  // For the function that makes the order's answer, after RateLimits has counted the order.
  [[nodiscard]] std::shared_ptr<OrderQuotaGuard> Count(const ApiCall& call);

  GatewayState& state_;
  OrderSubmitter& desk_;
  EngineQueries& queries_;
};

}  // namespace lockstep
