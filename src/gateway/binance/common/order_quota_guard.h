// Counts a request's new orders against the account's order rate limit, and reverses the count
// unless the engine places them.
//
// The request's response builder owns the guard while the request is in flight, waits for a leader
// or is retried. The last copy of the builder destroys it.
//
// Lifetime: the GatewayState must outlive the guard.
// Threads: the trading loop.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "base/strong_id.h"
#include "gateway/api/api_call.h"
#include "gateway/api/command_outcome.h"
#include "gateway/binance/common/gateway_state.h"

namespace lockstep {

class OrderQuotaGuard {
 public:
  OrderQuotaGuard(GatewayState& state, const ApiCall& call)
      : state_(state), account_(call.identity.account), counted_ns_(call.received_ns) {}
  ~OrderQuotaGuard() {
    for (std::size_t i = 0; i < orders_ && !was_placed_; ++i) {
      state_.limits.UncountOrder(account_, counted_ns_, state_.clock.WallNs());
    }
  }
  OrderQuotaGuard(const OrderQuotaGuard&) = delete;
  OrderQuotaGuard& operator=(const OrderQuotaGuard&) = delete;

  // Counts `orders` orders. Returns the 429 response if one of them exceeds the limit.
  [[nodiscard]] std::optional<ApiResponse> Count(std::size_t orders, bool closes = false) {
    for (; orders_ < orders; ++orders_) {
      if (auto over_limit = state_.limits.CountOrder(account_, counted_ns_, closes)) {
        return over_limit;
      }
    }
    return std::nullopt;
  }

  // If the engine placed the orders, keeps the count and adds the account's totals to `response`.
  void Settle(const CommandOutcome& outcome, ApiResponse& response) {
    was_placed_ = orders_ > 1 ? outcome.list.has_value() : outcome.placed.has_value();
    if (was_placed_) {
      response.order_counts = state_.limits.Orders(account_, state_.clock.WallNs());
    }
  }

 private:
  GatewayState& state_;
  AccountId account_;
  std::int64_t counted_ns_;
  std::size_t orders_ = 0;  // more than one only for an order list
  bool was_placed_ = false;
};

}  // namespace lockstep
