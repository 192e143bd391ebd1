// The current candle of each interval, built from trades in the order of engine time.
//
// Shape: a trade changes only the candle of its second. When the second ends, its candle is merged
// into the minute's. When the minute ends, its candle is merged into those of all longer intervals,
// which are all whole numbers of minutes. So a trade costs one Candle::Add, whatever the number of
// intervals.
// Only trades move the time here (engine time never steps back). A caller that must end a candle by
// the wall clock compares its open time itself.
// Threads: one.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

#include "protocol/candle.h"

namespace lockstep {

class CandleFold {
 public:
  // The current candle of each interval, all for the same moment; trade_count 0: no trades in it.
  using Candles = std::array<Candle, kCandleIntervals>;

  // Continues from `present`. Call it before the first trade.
  void Seed(const Candles& present);

  // Whether RollTo must be called before adding a trade at `time_ns`.
  [[nodiscard]] bool NeedsRoll(std::int64_t time_ns) const { return time_ns >= second_end_ns_; }

  // Makes the second of `time_ns` the current one. If this ends a minute with trades, calls
  // on_minute(const Candle&) with it. Requires NeedsRoll.
  template <class OnMinute>
  void RollTo(std::int64_t time_ns, OnMinute&& on_minute);

  // Requires that NeedsRoll is false for the trade's time.
  void Add(std::int64_t price_ticks, std::int64_t quantity_lots, bool taker_is_buyer,
           std::uint64_t trade_id) {
    closed_[0].Add(price_ticks, quantity_lots, taker_is_buyer, trade_id);
  }

  // The candle that contains the last trade; trade_count 0: there has been no trade yet.
  [[nodiscard]] Candle Present(CandleInterval interval) const;

 private:
  static constexpr auto kSecond = static_cast<std::size_t>(CandleInterval::k1s);
  static constexpr auto kMinute = static_cast<std::size_t>(CandleInterval::k1m);

  // Begins a new candle in each interval longer than a minute that has ended by `time_ns`.
  void RollLongIntervals(std::int64_t time_ns);

  // For each interval, what has been merged so far. The second: all its trades. The minute: its
  // completed seconds. The others: their completed minutes.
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
