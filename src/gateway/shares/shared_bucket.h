// A token bucket that several loops use together. Unlike Throttle, it allows debts and refunds,
// because the cost of a request is known only from its response.
//
// Shape: stores the time at which the bucket will be full. Times are monotonic.
// Threads: any.
#pragma once

#include <algorithm>
#include <atomic>
#include <cstdint>

#include "base/time_units.h"

namespace lockstep {

class SharedBucket {
 public:
  // Tokens arrive in steps, so a throttled flood causes one disk sync per step, not per message.
  static constexpr std::int64_t kStepNs = 50 * kNsPerMs;
  static constexpr std::int64_t kMaxDebtNs = 5 * kNsPerSecond;

  // A rate of 0 means no limit. A debt beyond both kMaxDebtNs and `max_debt` tokens is forgiven.
  SharedBucket(std::uint64_t rate, std::uint64_t burst, std::int64_t period_ns = kNsPerSecond,
               std::uint32_t max_debt = 0)
      : token_ns_(rate == 0 ? 0 : period_ns / static_cast<std::int64_t>(rate)),
        burst_ns_(token_ns_ * static_cast<std::int64_t>(burst)),
        max_debt_ns_(std::max(kMaxDebtNs, token_ns_ * max_debt)) {}

  // Whether at least one whole token is left.
  [[nodiscard]] bool HasTokens(std::int64_t now_ns) const {
    return token_ns_ == 0 ||
           full_at_ns_.load(std::memory_order_relaxed) - StepOf(now_ns) + token_ns_ <= burst_ns_;
  }

  void Take(std::uint32_t tokens, std::int64_t now_ns) {
    const std::int64_t step_ns = StepOf(now_ns);
    Update([&](std::int64_t full_at_ns) {
      return std::min(std::max(full_at_ns, step_ns) + tokens * token_ns_,
                      step_ns + burst_ns_ + max_debt_ns_);
    });
  }

  void Refund(std::uint32_t tokens) {
    Update([&](std::int64_t full_at_ns) {
      return std::max<std::int64_t>(full_at_ns - tokens * token_ns_, 0);
    });
  }

 private:
  [[nodiscard]] static std::int64_t StepOf(std::int64_t now_ns) {
    return now_ns - now_ns % kStepNs;
  }
  void Update(const auto& next) {
    std::int64_t seen = full_at_ns_.load(std::memory_order_relaxed);
    while (token_ns_ != 0 &&
           !full_at_ns_.compare_exchange_weak(seen, next(seen), std::memory_order_relaxed)) {
    }
  }

  const std::int64_t token_ns_;
  const std::int64_t burst_ns_;
  const std::int64_t max_debt_ns_;
  std::atomic<std::int64_t> full_at_ns_{0};
};

}  // namespace lockstep
