// The current candle of each interval, built from trades in the order of engine time.
//
// Shape: a trade changes only the candle of its second. When the second ends, its candle is merged
// into the minute's. When the minute ends, its candle is merged into those of all longer intervals,
// which are all whole numbers of minutes. So a trade costs one Candle::Add, whatever the number of
// intervals.
// Only trades advance the time here (engine time never goes back). A caller that must close a
// candle by the wall clock checks the candle's open time itself.
// Threads: one.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

#include "protocol/candle.h"

namespace lockstep {

class CandleFold {
 public:
  // The current candle of each interval, all as of one instant. A trade_count of 0 means empty.
  using Candles = std::array<Candle, kCandleIntervals>;

  // Continues from `present`. Call before the first trade.
  void Seed(const Candles& present);

  // Whether RollTo must be called before adding a trade at `time_ns`.
  [[nodiscard]] bool NeedsRoll(std::int64_t time_ns) const { return time_ns >= second_end_ns_; }

  // Advances to the second that contains `time_ns`. If that closes a minute with trades, passes the
  // minute to on_minute(const Candle&). Requires NeedsRoll.
  template <class OnMinute>
  void RollTo(std::int64_t time_ns, OnMinute&& on_minute);

  // Requires that NeedsRoll is false for the trade's time.
  void Add(std::int64_t price_ticks, std::int64_t quantity_lots, bool taker_is_buyer,
           std::uint64_t trade_id) {
    closed_[0].Add(price_ticks, quantity_lots, taker_is_buyer, trade_id);
  }

  // The candle that contains the last trade. Its trade_count is 0 before the first trade.
  [[nodiscard]] Candle Present(CandleInterval interval) const;

 private:
  static constexpr auto kSecond = static_cast<std::size_t>(CandleInterval::k1s);
  static constexpr auto kMinute = static_cast<std::size_t>(CandleInterval::k1m);

  // Opens a new candle in each interval longer than a minute that has ended by `time_ns`.
  void RollLongIntervals(std::int64_t time_ns);

  // What has been merged into each interval so far: all trades for the second, completed seconds
  // for the minute, and completed minutes for the longer intervals.
  Candles closed_{};
  std::array<std::int64_t, kCandleIntervals> end_ns_{};
  std::int64_t second_end_ns_ = 0;
};

template <class OnMinute>
void CandleFold::RollTo(std::int64_t time_ns, OnMinute&& on_minute) {
  closed_[kMinute].Merge(closed_[kSecond]);
  closed_[kSecond] = Candle{.open_ns = CandleOpenNs(CandleInterval::k1s, time_ns)};
  second_end_ns_ = NextCandleOpenNs(CandleInterval::k1s, closed_[kSecond].open_ns);
  if (time_ns < end_ns_[kMinute]) {
    return;
  }
  const Candle minute = closed_[kMinute];
  closed_[kMinute] = Candle{.open_ns = CandleOpenNs(CandleInterval::k1m, time_ns)};
  end_ns_[kMinute] = NextCandleOpenNs(CandleInterval::k1m, closed_[kMinute].open_ns);
  if (minute.trade_count > 0) {
    for (std::size_t i = kMinute + 1; i < closed_.size(); ++i) {
      closed_[i].Merge(minute);
    }
    on_minute(minute);
  }
  RollLongIntervals(time_ns);
}

}  // namespace lockstep
