// Statistics of a symbol over a window that the client chooses, from stored candles.
//
// A window begins at a whole minute. At most 23 days, 46 hours and 118 minutes are read for it.
// Threads: WindowStatistics: history's. The rest: pure.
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
  std::int64_t close_ns = 0;  // the last moment
};

// `size`: "1m" to "59m", "1h" to "23h", "1d" to "7d". Nothing for any other text.
[[nodiscard]] std::optional<TimeWindow> WindowUntil(std::int64_t now_ns, std::string_view size);
// The present day in a time zone: "0", "-1:00", "05:45"; from -12:00 to +14:00.
[[nodiscard]] std::optional<TimeWindow> DayAround(std::int64_t now_ns, std::string_view time_zone);

[[nodiscard]] TickerStatistics WindowStatistics(const HistoryView& view, SymbolId symbol,
                                                const TimeWindow& window, int price_scale);

}  // namespace lockstep
