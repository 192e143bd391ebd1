// The endpoints for lists of orders: place, cancel, ask.
#pragma once

#include "gateway/api/api_call.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/common/gateway_state.h"
#include "gateway/binance/common/history_access.h"
#include "gateway/binance/common/order_submitter.h"
#include "gateway/binance/spot/order_parameters.h"

namespace lockstep {

class ListEndpoints {
 public:
  ListEndpoints(GatewayState& state, OrderSubmitter& desk, HistoryAccess& history)
      : state_(state), desk_(desk), history_(history) {}

  // Each answers `call`, now or later. Authorization has already read its parameters from `reader`.
  void Place(const ApiCall& call, ParameterReader& reader, ListKind kind);
  void Cancel(const ApiCall& call, ParameterReader& reader);
  void Status(const ApiCall& call, ParameterReader& reader);
  void Open(const ApiCall& call, ParameterReader& reader);
  void All(const ApiCall& call, ParameterReader& reader);

 private:
  void SendLists(const ApiCall& call, const std::vector<StoredOrderList>& lists) const;

  GatewayState& state_;
  OrderSubmitter& desk_;
  HistoryAccess& history_;
};

}  // namespace lockstep
