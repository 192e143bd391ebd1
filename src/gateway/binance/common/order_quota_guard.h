// An order that counts against its account's limit. If the order is not placed in the end, the
// count is given back.
//
// The function that makes the order's answer holds this object, while the request is with the
// engine, waits for a leader or is tried again. The last copy of the function destroys it.
//
// Lifetime: the state outlives it.
// Threads: the trading loop.
#pragma once

#include <cstdint>

#include "base/strong_id.h"
#include "gateway/api/api_call.h"
#include "gateway/binance/common/gateway_state.h"

namespace lockstep {

class OrderQuotaGuard {
 public:
  // RateLimits::TakeOrder has already counted the order.
  OrderQuotaGuard(GatewayState& state, const ApiCall& call)
      : state_(state), account_(call.identity.account), taken_ns_(call.received_ns) {}
  ~OrderQuotaGuard() {
    if (!was_placed_) {
      state_.limits.GiveBackOrder(account_, taken_ns_, state_.clock.WallNs());
    }
  }
  OrderQuotaGuard(const OrderQuotaGuard&) = delete;
  OrderQuotaGuard& operator=(const OrderQuotaGuard&) = delete;

  // Whether the engine placed the order. If so, adds the account's current counts to the answer.
  void Settle(bool was_placed, ApiResponse& response) {
    was_placed_ = was_placed;
    if (was_placed) {
      response.order_counts = state_.limits.Orders(account_, state_.clock.WallNs());
    }
  }

 private:
  GatewayState& state_;
  AccountId account_;
  std::int64_t taken_ns_;
  bool was_placed_ = false;
};

}  // namespace lockstep
