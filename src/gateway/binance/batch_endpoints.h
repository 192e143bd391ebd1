// Places, modifies or cancels several orders in one request.
//
// Shape: each order becomes a separate request, with an id derived from the batch's id. So each
// gets the response that it would get alone, and a resent batch places no order twice. A failed
// order does not stop the others. The commands reach the log together.
//
// Threads: the trading loop.
#pragma once

#include <cstddef>
#include <vector>

#include "gateway/api/api_call.h"
#include "gateway/api/parameters.h"
#include "gateway/binance/common/endpoint_group.h"

namespace lockstep {

class BatchEndpoints : public EndpointGroup {
 public:
  static constexpr std::size_t kMaxOrders = 20;

  using EndpointGroup::EndpointGroup;

  // Reads batchOrders, a JSON array of parameter objects, and passes each to `handler`. A spot
  // batch has one `symbol` for all its orders.
  void SubmitEach(const ApiCall& call, ParameterReader& reader, const EndpointHandler& handler);
  // Reads symbol, and orderIdList or origClientOrderIdList, and passes each id to `handler`.
  void CancelEach(const ApiCall& call, ParameterReader& reader, const EndpointHandler& handler);

 private:
  // Responds to `call` with the array of all responses.
  void Run(const ApiCall& call, std::vector<Parameters> orders, const EndpointHandler& handler);
};

}  // namespace lockstep
