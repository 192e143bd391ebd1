// The endpoints that place, cancel and query order lists.
#pragma once

#include "gateway/binance/common/endpoint_group.h"
#include "gateway/binance/spot/order_parameters.h"

namespace lockstep {

class ListEndpoints : public EndpointGroup {
 public:
  using EndpointGroup::EndpointGroup;

  void Place(const ApiCall& call, ParameterReader& reader, ListKind kind);
  void Cancel(const ApiCall& call, ParameterReader& reader);
  void Status(const ApiCall& call, ParameterReader& reader);
  void Open(const ApiCall& call, ParameterReader& reader);
  void All(const ApiCall& call, ParameterReader& reader);
};

}  // namespace lockstep
