// Counts one customer's new orders in fixed wall clock intervals of 10 seconds and of a day.
//
// Threads: any. Without limits, it counts nothing and takes no lock.
#pragma once

#include <array>
#include <cstdint>
#include <mutex>
#include <optional>
#include <string_view>

#include "base/counter.h"

namespace lockstep {

// A closing order may exceed the 10-second limit by this factor, and ignores the daily limit.
inline constexpr std::uint64_t kClosingOrderFactor = 2;

class OrderAllowance {
 public:
  struct Excess {
    std::uint64_t limit;
    std::string_view interval;  // as Binance names it
    std::int64_t wait_ns;
  };

  // 0: no limit. `refusals` must outlive this object.
  OrderAllowance(std::uint64_t per_10_seconds, std::uint64_t per_day, Counter& refusals);

  [[nodiscard]] bool is_limited() const { return (windows_[0].limit | windows_[1].limit) != 0; }
  // Counts all of the orders, or none.
  [[nodiscard]] std::optional<Excess> Take(std::uint32_t orders, bool closes, std::int64_t wall_ns);
  // Reverses a Take, in the intervals that have not ended since.
  void Return(std::uint32_t orders, std::int64_t taken_wall_ns);
  // The counts of the current 10 seconds and of the day.
  [[nodiscard]] std::array<std::uint64_t, 2> Counts(std::int64_t wall_ns);

 private:
  struct Window {
    std::uint64_t limit;
    std::int64_t length_ns;
    std::string_view name;
    std::int64_t number = 0;
    std::uint64_t count = 0;
  };

  void Advance(std::int64_t wall_ns);

  Counter& refusals_;
  std::mutex mutex_;
  std::array<Window, 2> windows_;
};

}  // namespace lockstep
