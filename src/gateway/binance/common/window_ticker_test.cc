#include "gateway/binance/common/window_ticker.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <random>
#include <string>
#include <utility>

#include "history/records/history_records.h"
#include "history/store/candle_rows.h"
#include "history/store/open_order_index.h"
#include "history/store/store.h"
#include "history/store/store_view.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

constexpr std::int64_t kSecond = 1'000'000'000;
constexpr std::int64_t kMinute = 60 * kSecond;
constexpr std::int64_t kHour = 60 * kMinute;
constexpr std::int64_t kDay = 24 * kHour;
constexpr std::int64_t kNow = 1'700'000'000 * kSecond;  // 22:13:20 UTC

TEST(WindowTicker, WindowsStartOnAWholeMinute) {
  const auto opens = [](std::string_view size) {
    const auto window = WindowUntil(kNow, size);
    return window ? (kNow - window->open_ns) / kSecond : -1;
  };
  EXPECT_EQ(opens("1m"), 80);
  EXPECT_EQ(opens("59m"), 59 * 60 + 20);
  EXPECT_EQ(opens("23h"), 23 * 3600 + 20);
  EXPECT_EQ(opens("7d"), 7 * 86'400 + 20);
  for (const std::string_view wrong :
       {"", "m", "0m", "60m", "24h", "8d", "1w", "1M", "1", "-1m", "+1m", " 1m", "1.5h", "100m"}) {
    EXPECT_EQ(opens(wrong), -1) << wrong;
  }
}

TEST(WindowTicker, DaysStartInTheClientsTimeZone) {
  const auto opens = [](std::string_view zone) {
    const auto day = DayAround(kNow, zone);
    if (!day) {
      return std::int64_t{-1};
    }
    EXPECT_EQ(day->close_ns - day->open_ns, kDay - 1);
    return (kNow - day->open_ns) / kSecond;
  };
  EXPECT_EQ(opens("0"), 22 * 3600 + 800);
  EXPECT_EQ(opens("8"), 6 * 3600 + 800);
  EXPECT_EQ(opens("+08:00"), 6 * 3600 + 800);
  EXPECT_EQ(opens("05:45"), 3 * 3600 + 45 * 60 + 800);
  EXPECT_EQ(opens("-1:00"), 21 * 3600 + 800);
  EXPECT_EQ(opens("-12"), 10 * 3600 + 800);
  for (const std::string_view wrong :
       {"", "-", "15", "14:01", "-12:30", "1:", ":30", "1:60", "UTC", "1:-5", "--1"}) {
    EXPECT_EQ(opens(wrong), -1) << wrong;
  }
}

// The store has candles of four intervals. However they are combined, the result must match the
// individual trades.
TEST(WindowTicker, HasExactlyTheTradesOfItsWindow) {
  constexpr SymbolId kSymbol(1);
  const TemporaryDirectory directory;
  auto store = HistoryStore::Open(directory.path() + "/history");
  ASSERT_TRUE(store);
  std::mt19937_64 random(9);
  std::map<std::int64_t, std::int64_t> trades;  // price by time
  for (int i = 0; i < 3'000; ++i) {
    trades[kNow - static_cast<std::int64_t>(random() % (9 * kDay))] =
        1'000 + static_cast<std::int64_t>(random() % 100);
  }
  std::map<std::pair<CandleInterval, std::int64_t>, Candle> candles;
  std::uint64_t id = 0;
  for (const auto& [time_ns, price] : trades) {
    ++id;
    for (const CandleInterval base : kBaseIntervals) {
      const std::int64_t open_ns = CandleOpenNs(base, time_ns);
      Candle& candle = candles[{base, open_ns}];
      candle.open_ns = open_ns;
      candle.Add(price, 1, true, id);
    }
  }
  RowBatch rows;
  for (const auto& [key, candle] : candles) {
    std::string value;
    EncodeCandle(candle, value);
    rows.Put(HistoryKey::OfCandle(kSymbol, key.first, key.second), value);
  }
  rows.Sort();
  ASSERT_TRUE((*store)->Write(rows).ok());
  const OpenOrderIndex open;
  const StoreView view(**store, open, Status::Ok());

  const auto check = [&](const TimeWindow& window) {
    const TickerStatistics result = WindowStatistics(view, kSymbol, window, 2);
    const auto first = trades.lower_bound(window.open_ns);
    const auto end = trades.upper_bound(window.close_ns);
    const auto count = static_cast<std::uint64_t>(std::distance(first, end));
    ASSERT_EQ(result.trade_count, count);
    const auto last = end == trades.begin() ? end : std::prev(end);
    ASSERT_EQ(result.last, last == trades.end() ? 0 : last->second);
    if (count == 0) {
      ASSERT_EQ(result.first_trade_id, -1);
      ASSERT_EQ(result.open, result.last);
      return;
    }
    const auto by_price = [](const auto& a, const auto& b) { return a.second < b.second; };
    ASSERT_EQ(result.open, first->second);
    ASSERT_EQ(result.high, std::max_element(first, end, by_price)->second);
    ASSERT_EQ(result.low, std::min_element(first, end, by_price)->second);
    ASSERT_EQ(result.volume, static_cast<std::int64_t>(count));
    ASSERT_EQ(result.last_trade_id - result.first_trade_id + 1, static_cast<std::int64_t>(count));
    ASSERT_EQ(result.change, result.last - result.open);
  };
  for (const char unit : {'m', 'h', 'd'}) {
    for (int count = 1; count < (unit == 'm' ? 60 : unit == 'h' ? 24 : 8); ++count) {
      // End on a whole minute. A real window ends mid-minute only at the current time, after which
      // there are no trades.
      const std::int64_t back_ns = static_cast<std::int64_t>(random() % 1'440) * kMinute;
      const std::int64_t now_ns = (kNow - back_ns) / kMinute * kMinute - 1;
      check(*WindowUntil(now_ns, std::to_string(count) + unit));
    }
  }
  for (const std::string_view zone : {"0", "5:45", "-12", "14"}) {
    check(*DayAround(kNow, zone));
    check(*DayAround(kNow - 3 * kDay, zone));
  }
}

}  // namespace
}  // namespace lockstep
