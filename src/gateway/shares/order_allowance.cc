#include "gateway/shares/order_allowance.h"

#include <algorithm>
#include <cstddef>

#include "base/time_units.h"

namespace lockstep {

OrderAllowance::OrderAllowance(std::uint64_t per_10_seconds, std::uint64_t per_day,
                               Counter& refusals)
    : refusals_(refusals),
      windows_{{{per_10_seconds, 10 * kNsPerSecond, "10 SECOND"}, {per_day, kNsPerDay, "1 DAY"}}} {}

void OrderAllowance::Advance(std::int64_t wall_ns) {
  for (Window& window : windows_) {
    // A request may have arrived just before the interval in which another loop already counts.
    const std::int64_t number = wall_ns / window.length_ns;
    if (number != window.number && number + 1 != window.number) {
      window.number = number;
      window.count = 0;
    }
  }
}

std::optional<OrderAllowance::Excess> OrderAllowance::Take(std::uint32_t orders, bool closes,
                                                           std::int64_t wall_ns) {
  if (orders == 0 || !is_limited()) {
    return std::nullopt;
  }
  const std::lock_guard lock(mutex_);
  Advance(wall_ns);
  for (std::size_t i = 0; i < (closes ? 1 : windows_.size()); ++i) {
    const Window& window = windows_[i];
    if (window.limit != 0 &&
        window.count + orders > window.limit * (closes ? kClosingOrderFactor : 1)) {
      Count(refusals_);
      return Excess{window.limit, window.name, window.length_ns - wall_ns % window.length_ns};
    }
  }
  for (Window& window : windows_) {
    window.count += orders;
  }
  return std::nullopt;
}

void OrderAllowance::Return(std::uint32_t orders, std::int64_t taken_wall_ns) {
  if (!is_limited()) {
    return;
  }
  const std::lock_guard lock(mutex_);
  for (Window& window : windows_) {
    if (taken_wall_ns / window.length_ns == window.number) {
      window.count -= std::min<std::uint64_t>(window.count, orders);
    }
  }
}

std::array<std::uint64_t, 2> OrderAllowance::Counts(std::int64_t wall_ns) {
  const std::lock_guard lock(mutex_);
  Advance(wall_ns);
  return {windows_[0].count, windows_[1].count};
}

}  // namespace lockstep
