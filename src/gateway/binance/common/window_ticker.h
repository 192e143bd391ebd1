// Ticker statistics over a window that the client chooses, computed from stored candles.
//
// A window starts on a whole minute. One query reads at most 23 daily, 46 hourly and 118 minute
// candles.
//
// Threads: WindowStatistics runs on the history thread; the other functions are pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "base/strong_id.h"
#include "history/api/history.h"
#include "market_data/streams/market/ticker_statistics.h"

namespace lockstep {

struct TimeWindow {
  std::int64_t open_ns = 0;
  std::int64_t close_ns = 0;  // inclusive
};

// `size` is "1m" to "59m", "1h" to "23h", or "1d" to "7d". Empty for any other text.
[[nodiscard]] std::optional<TimeWindow> WindowUntil(std::int64_t now_ns, std::string_view size);
// Returns the current day in a time zone from -12:00 to +14:00, such as "0", "-1:00" or "05:45".
[[nodiscard]] std::optional<TimeWindow> DayAround(std::int64_t now_ns, std::string_view time_zone);

[[nodiscard]] TickerStatistics WindowStatistics(const HistoryView& view, SymbolId symbol,
                                                const TimeWindow& window, int price_scale);

}  // namespace lockstep
