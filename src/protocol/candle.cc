#include "protocol/candle.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

#include "base/int128.h"
#include "base/time_units.h"

namespace lockstep {
namespace {

constexpr std::int64_t kWeekNs = 7 * kNsPerDay;
// 1970-01-01 was a Thursday; the first Monday came four days later.
constexpr std::int64_t kFirstMondayNs = 4 * kNsPerDay;

struct IntervalSpec {
  std::string_view text;
  std::int64_t length_ns;  // 0: calendar months
};
constexpr std::array<IntervalSpec, kCandleIntervals> kIntervalSpecs = {{{"1s", kNsPerSecond},
                                                                        {"1m", kNsPerMinute},
                                                                        {"3m", 3 * kNsPerMinute},
                                                                        {"5m", 5 * kNsPerMinute},
                                                                        {"15m", 15 * kNsPerMinute},
                                                                        {"30m", 30 * kNsPerMinute},
                                                                        {"1h", kNsPerHour},
                                                                        {"2h", 2 * kNsPerHour},
                                                                        {"4h", 4 * kNsPerHour},
                                                                        {"6h", 6 * kNsPerHour},
                                                                        {"8h", 8 * kNsPerHour},
                                                                        {"12h", 12 * kNsPerHour},
                                                                        {"1d", kNsPerDay},
                                                                        {"3d", 3 * kNsPerDay},
                                                                        {"1w", kWeekNs},
                                                                        {"1M", 0}}};

const IntervalSpec& SpecOf(CandleInterval interval) {
  return kIntervalSpecs[static_cast<std::size_t>(interval)];
}

std::chrono::year_month_day ToDate(std::int64_t time_ns) {
  return std::chrono::sys_days(std::chrono::days(time_ns / kNsPerDay));
}

std::int64_t ToNs(std::chrono::sys_days day) {
  return std::int64_t{day.time_since_epoch().count()} * kNsPerDay;
}

}  // namespace

std::optional<CandleInterval> ParseCandleInterval(std::string_view text) {
  for (std::size_t i = 0; i < kIntervalSpecs.size(); ++i) {
    if (kIntervalSpecs[i].text == text) {
      return static_cast<CandleInterval>(i);
    }
  }
  return std::nullopt;
}

std::string_view CandleIntervalText(CandleInterval interval) { return SpecOf(interval).text; }

std::int64_t CandleOpenNs(CandleInterval interval, std::int64_t time_ns) {
  const std::int64_t length_ns = SpecOf(interval).length_ns;
  if (length_ns == 0) {
    const auto date = ToDate(time_ns);
    return ToNs(std::chrono::sys_days(date.year() / date.month() / 1));
  }
  if (length_ns == kWeekNs) {
    const std::int64_t since = time_ns - kFirstMondayNs;
    return time_ns - ((since % kWeekNs + kWeekNs) % kWeekNs);
  }
  return time_ns - time_ns % length_ns;
}

std::int64_t NextCandleOpenNs(CandleInterval interval, std::int64_t open_ns) {
  const std::int64_t length_ns = SpecOf(interval).length_ns;
  if (length_ns != 0) {
    return open_ns + length_ns;
  }
  const auto date = ToDate(open_ns);
  return ToNs(std::chrono::sys_days((date.year() / date.month() + std::chrono::months(1)) / 1));
}

void Candle::Add(std::int64_t price_ticks, std::int64_t quantity_lots, bool taker_is_buyer,
                 std::uint64_t trade_id) {
  if (trade_count == 0) {
    open = high = low = price_ticks;
    first_trade_id = trade_id;
  }
  high = std::max(high, price_ticks);
  low = std::min(low, price_ticks);
  close = price_ticks;
  volume = SumOfVolumes(volume, quantity_lots);
  const Int128 quote = Int128{price_ticks} * quantity_lots;
  quote_volume += quote;
  if (taker_is_buyer) {
    taker_buy_volume = SumOfVolumes(taker_buy_volume, quantity_lots);
    taker_buy_quote_volume += quote;
  }
  ++trade_count;
  last_trade_id = trade_id;
}

void Candle::Merge(const Candle& later) {
  if (later.trade_count == 0) {
    return;
  }
  if (trade_count == 0) {
    const std::int64_t own_open_ns = open_ns;
    *this = later;
    open_ns = own_open_ns;
    return;
  }
  high = std::max(high, later.high);
  low = std::min(low, later.low);
  close = later.close;
  volume = SumOfVolumes(volume, later.volume);
  quote_volume += later.quote_volume;
  taker_buy_volume = SumOfVolumes(taker_buy_volume, later.taker_buy_volume);
  taker_buy_quote_volume += later.taker_buy_quote_volume;
  trade_count += later.trade_count;
  last_trade_id = later.last_trade_id;
}

}  // namespace lockstep
