// The endpoints that cancel and query conditional (algo) futures orders.
#pragma once

#include <optional>

#include "gateway/binance/common/endpoint_group.h"

namespace lockstep {

class AlgoEndpoints : public EndpointGroup {
 public:
  using EndpointGroup::EndpointGroup;

  void Cancel(const ApiCall& call, ParameterReader& reader);
  void OrderStatus(const ApiCall& call, ParameterReader& reader);
  void OpenOrders(const ApiCall& call, ParameterReader& reader);
  void AllOrders(const ApiCall& call, ParameterReader& reader);

 private:
  // Continues a cancel by client id, after the history lookup.
  void CancelFound(const ApiCall& call, const std::optional<StoredOrder>& order);
  void SubmitCancel(const ApiCall& call, const SymbolInfo& symbol, OrderId order);
};

}  // namespace lockstep
