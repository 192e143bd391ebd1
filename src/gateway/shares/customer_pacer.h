// Decides when one connection may handle its next message.
//
// Threads: the connection's loop. Times are monotonic.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>

#include "base/counter.h"
#include "base/time_units.h"
#include "gateway/shares/customer_share.h"
#include "gateway/shares/demand.h"

namespace lockstep {

class CustomerPacer {
 public:
  // Shorter than any heartbeat timeout.
  static constexpr std::int64_t kOverdueNs = kNsPerSecond;
  static constexpr std::int64_t kUrgentOverdueNs = 100 * kNsPerMs;

  // Without a share, every message passes.
  explicit CustomerPacer(CustomerShare* share = nullptr) : share_(share) {}

  // Returns false if the message must wait. Offer it again after RetryDelay.
  [[nodiscard]] bool Admit(Demand demand, std::int64_t now_ns) {
    if (share_ == nullptr) {
      return true;
    }
    const bool is_overdue =
        WaitedNs(now_ns) >= (demand.lane == Lane::kUrgent ? kUrgentOverdueNs : kOverdueNs);
    const std::optional<ShareLimit> reached = share_->Admit(demand, is_overdue, now_ns);
    if (reached && !is_waiting_) {
      waiting_since_ns_ = now_ns;
      Count(share_->all().hits(*reached));
    }
    is_waiting_ = reached.has_value();
    return !is_waiting_;
  }

  // Short at first, because a response may refill the budget at any moment.
  [[nodiscard]] std::chrono::milliseconds RetryDelay(std::int64_t now_ns) const {
    return std::chrono::milliseconds(
        std::clamp<std::int64_t>(WaitedNs(now_ns) / kNsPerMs / 2, 1, 25));
  }

  [[nodiscard]] bool is_waiting() const { return is_waiting_; }
  [[nodiscard]] CustomerShare* share() const { return share_; }

 private:
  [[nodiscard]] std::int64_t WaitedNs(std::int64_t now_ns) const {
    return is_waiting_ ? now_ns - waiting_since_ns_ : 0;
  }

  CustomerShare* share_;
  bool is_waiting_ = false;
  std::int64_t waiting_since_ns_ = 0;
};

}  // namespace lockstep
