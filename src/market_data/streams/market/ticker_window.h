// The trades of the last 24 hours, in whole minutes: the current minute and the 1,440 before it. So
// the window is up to 59.999 s longer than a day.
//
// Shape: a queue of the minutes with trades, and running sums; monotonic queues for high and low.
// Expired minutes are removed when the window is read or a minute is added, and do not return if
// the clock steps back.
// Cost: O(1) amortised per added or removed minute, nothing per trade.
// Threads: one.
#pragma once

#include <cstdint>
#include <deque>

#include "base/int128.h"
#include "base/time_units.h"
#include "protocol/candle.h"

namespace lockstep {

class TickerWindow {
 public:
  static constexpr std::int64_t kWindowMinutes = 1'440;  // in addition to the current one
  static constexpr int kAverageMinutes = 5;              // for avgPrice, including the current one

  struct Totals {
    std::int64_t open = 0;  // all prices are 0 if there was no trade
    std::int64_t high = 0;
    std::int64_t low = 0;
    std::int64_t volume = 0;
    Int128 quote_volume = 0;
    std::uint64_t trade_count = 0;
    std::uint64_t first_trade_id = 0;
    std::uint64_t last_trade_id = 0;
    // Price of the last trade before the window; 0: there was none.
    std::int64_t previous_close = 0;
    std::int64_t start_ns = 0;  // start of the window
    // When the next minute leaves the window; INT64_MAX: the window is empty.
    std::int64_t next_change_ns = INT64_MAX;
  };

  struct Average {
    std::int64_t volume = 0;
    Int128 quote_volume = 0;
    std::int64_t next_change_ns = INT64_MAX;
  };

  // Adds a completed minute, which must be the latest so far and have at least one trade.
  void Add(const Candle& minute);

  // The totals at `now_ns`. `present` is the last trade's minute, which has not been added yet and
  // may be earlier than the minute of `now_ns`.
  [[nodiscard]] Totals TotalsAt(std::int64_t now_ns, const Candle& present);
  // The same for a shorter window: the current minute and the `minutes` before it. Leaves
  // previous_close at 0. Cost: O(minutes).
  [[nodiscard]] Totals RecentTotalsAt(std::int64_t now_ns, const Candle& present,
                                      std::int64_t minutes) const;
  [[nodiscard]] Average AverageAt(std::int64_t now_ns, const Candle& present) const;

 private:
  struct Extreme {
    std::int64_t open_ns;  // open time of its minute
    std::int64_t price_ticks;
  };

  void DropBefore(std::int64_t start_ns);
  // Pops the entries that `extreme` supersedes from the back of `queue`, then pushes it.
  template <class Better>
  static void Push(std::deque<Extreme>& queue, Extreme extreme, Better better);

  std::deque<Candle> minutes_;
  std::deque<Extreme> highs_;
  std::deque<Extreme> lows_;
  Int128 volume_ = 0;
  Int128 quote_volume_ = 0;
  std::uint64_t trade_count_ = 0;
  std::int64_t previous_close_ = 0;
};

}  // namespace lockstep
