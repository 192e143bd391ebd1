// Several orders in one request: placed, changed, or cancelled.
//
// Shape: each order is a request of its own, with an id that follows from that of the whole. So it has the
// answer that it would have alone, and a repeated request places none twice. One that fails does not stop the
// others. The commands reach the log together.
// Threads: the trading loop.
#pragma once

#include <functional>
#include <vector>

#include "gateway/api/api_call.h"
#include "gateway/api/parameters.h"
#include "gateway/binance/spot/trade_endpoints.h"

namespace lockstep {

class BatchEndpoints {
 public:
  static constexpr std::size_t kMaxOrders = 20;

  BatchEndpoints(TradeEndpoints& trade, const ReferenceData& reference)
      : trade_(trade), reference_(reference) {}

  // The endpoint of a single order.
  using Serve = std::function<void(const ApiCall&, ParameterReader&)>;
  // batchOrders: a JSON list of objects with the parameters of `serve`. In spot also symbol, the same for all.
  void ServeEach(const ApiCall& call, ParameterReader& reader, const Serve& serve);
  // symbol, and orderIdList or origClientOrderIdList.
  void CancelEach(const ApiCall& call, ParameterReader& reader, const Serve& serve);

 private:
  // Answers `call` with the list of all answers.
  void Run(const ApiCall& call, std::vector<Parameters> orders, const Serve& serve);

  TradeEndpoints& trade_;
  const ReferenceData& reference_;
};

}  // namespace lockstep
