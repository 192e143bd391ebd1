#include "gateway/binance/common/window_ticker.h"

#include <algorithm>
#include <array>

#include "base/strings.h"
#include "base/time_units.h"
#include "protocol/candle.h"

namespace lockstep {
namespace {

// Accepts digits only.
std::optional<std::int64_t> NumberOf(std::string_view text) {
  return text.starts_with('-') ? std::nullopt : ParseExact<std::int64_t>(text);
}

}  // namespace

std::optional<TimeWindow> WindowUntil(std::int64_t now_ns, std::string_view size) {
  struct Unit {
    char letter;
    std::int64_t ns;
    std::int64_t max;
  };
  constexpr std::array<Unit, 3> kUnits = {
      {{'m', kNsPerMinute, 59}, {'h', kNsPerHour, 23}, {'d', kNsPerDay, 7}}};
  if (size.size() < 2 || size.size() > 3) {
    return std::nullopt;
  }
  const auto* const unit = std::ranges::find(kUnits, size.back(), &Unit::letter);
  const auto count = NumberOf(size.substr(0, size.size() - 1));
  if (unit == kUnits.end() || !count || *count < 1 || *count > unit->max) {
    return std::nullopt;
  }
  const std::int64_t open_ns = now_ns - *count * unit->ns;
  return TimeWindow{.open_ns = open_ns - open_ns % kNsPerMinute, .close_ns = now_ns};
}

std::optional<TimeWindow> DayAround(std::int64_t now_ns, std::string_view time_zone) {
  const bool is_west = time_zone.starts_with('-');
  time_zone.remove_prefix(is_west || time_zone.starts_with('+') ? 1 : 0);
  const std::size_t colon = time_zone.find(':');
  const auto hours = NumberOf(time_zone.substr(0, colon));
  const auto minutes = colon == std::string_view::npos ? std::optional<std::int64_t>(0)
                                                       : NumberOf(time_zone.substr(colon + 1));
  if (!hours || !minutes || *hours > 14 || *minutes > 59) {
    return std::nullopt;
  }
  const std::int64_t ahead_ns =
      (is_west ? -1 : 1) * (*hours * kNsPerHour + *minutes * kNsPerMinute);
  if (ahead_ns < -12 * kNsPerHour || ahead_ns > 14 * kNsPerHour) {
    return std::nullopt;
  }
  const std::int64_t open_ns = now_ns - (now_ns + ahead_ns) % kNsPerDay;
  return TimeWindow{.open_ns = open_ns, .close_ns = open_ns + kNsPerDay - 1};
}

TickerStatistics WindowStatistics(const HistoryView& view, SymbolId symbol,
                                  const TimeWindow& window, int price_scale) {
  Candle all{.open_ns = window.open_ns};
  std::int64_t last = 0;
  const auto add = [&](CandleInterval interval, std::int64_t from_ns, std::int64_t to_ns) {
    if (from_ns >= to_ns) {
      return;
    }
    const HistoryRange range{.from_id = {}, .start_ns = from_ns, .end_ns = to_ns - 1, .limit = 60};
    for (const Candle& candle : view.Candles(symbol, interval, range, to_ns - 1)) {
      all.Merge(candle);
      last = candle.close;
    }
  };
  // Minutes up to the first whole hour, hours up to the first whole day, days, and back down.
  const auto up = [](std::int64_t ns, std::int64_t unit) { return (ns + unit - 1) / unit * unit; };
  const std::int64_t end_ns = up(window.close_ns + 1, kNsPerMinute);
  const std::int64_t last_hour_ns = end_ns - end_ns % kNsPerHour;
  const std::int64_t last_day_ns = end_ns - end_ns % kNsPerDay;
  const std::int64_t first_hour_ns = std::min(up(window.open_ns, kNsPerHour), end_ns);
  const std::int64_t first_day_ns = std::min(up(first_hour_ns, kNsPerDay), last_hour_ns);
  add(CandleInterval::k1m, window.open_ns, first_hour_ns);
  add(CandleInterval::k1h, first_hour_ns, first_day_ns);
  add(CandleInterval::k1d, first_day_ns, last_day_ns);
  add(CandleInterval::k1h, std::max(first_day_ns, last_day_ns), last_hour_ns);
  add(CandleInterval::k1m, std::max(first_hour_ns, last_hour_ns), end_ns);

  TickerStatistics statistics;
  statistics.SetPrice(last);
  statistics.open_time_ns = window.open_ns;
  statistics.close_time_ns = window.close_ns;
  if (all.trade_count != 0) {
    statistics.Take(all, price_scale);
  }
  return statistics;
}

}  // namespace lockstep
