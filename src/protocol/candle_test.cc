#include "protocol/candle.h"

#include <gtest/gtest.h>

#include <cstdint>

#include "base/time_units.h"

namespace lockstep {
namespace {

// 2026-11-25 13:47:05 UTC, a Wednesday.
constexpr std::int64_t kNow = 1'795'614'425 * kNsPerSecond + 7;

std::int64_t OpenSeconds(const char* text, std::int64_t time_ns = kNow) {
  return CandleOpenNs(ParseCandleInterval(text).value(), time_ns) / kNsPerSecond;
}

TEST(CandleTest, OpenTimesMatchBinance) {
  EXPECT_EQ(OpenSeconds("1s"), 1'795'614'425);
  EXPECT_EQ(OpenSeconds("1m"), 1'795'614'420);
  EXPECT_EQ(OpenSeconds("15m"), 1'795'614'300);
  EXPECT_EQ(OpenSeconds("4h"), 1'795'608'000);
  EXPECT_EQ(OpenSeconds("1d"), 1'795'564'800);
  EXPECT_EQ(OpenSeconds("1w"), 1'795'392'000);  // Monday 2026-11-23
  EXPECT_EQ(OpenSeconds("1M"), 1'793'491'200);  // 2026-11-01
  EXPECT_EQ(OpenSeconds("1w", 0), -259'200);    // Monday 1969-12-29
}

TEST(CandleTest, ConsecutiveCandlesAreContiguous) {
  for (int i = 0; i < kCandleIntervals; ++i) {
    const auto interval = static_cast<CandleInterval>(i);
    const std::int64_t open = CandleOpenNs(interval, kNow);
    const std::int64_t next = NextCandleOpenNs(interval, open);
    EXPECT_LE(open, kNow);
    EXPECT_GT(next, kNow);
    EXPECT_EQ(CandleOpenNs(interval, next), next);
    EXPECT_EQ(CandleOpenNs(interval, next - 1), open);
    EXPECT_EQ(ParseCandleInterval(CandleIntervalText(interval)), interval);
  }
  EXPECT_FALSE(ParseCandleInterval("2m"));
  EXPECT_FALSE(ParseCandleInterval(""));
}

TEST(CandleTest, AddsTradesAndMerges) {
  Candle first;
  first.open_ns = 60;
  first.Add(100, 5, true, 7);
  first.Add(90, 2, false, 8);
  Candle second;
  second.Add(120, 1, true, 9);
  first.Merge(second);
  first.Merge(Candle{});
  EXPECT_EQ(first.open, 100);
  EXPECT_EQ(first.high, 120);
  EXPECT_EQ(first.low, 90);
  EXPECT_EQ(first.close, 120);
  EXPECT_EQ(first.volume, 8);
  EXPECT_EQ(static_cast<std::int64_t>(first.quote_volume), 800);
  EXPECT_EQ(first.taker_buy_volume, 6);
  EXPECT_EQ(static_cast<std::int64_t>(first.taker_buy_quote_volume), 620);
  EXPECT_EQ(first.trade_count, 3U);
  EXPECT_EQ(first.first_trade_id, 7U);
  EXPECT_EQ(first.last_trade_id, 9U);
  Candle empty;
  empty.open_ns = 30;
  empty.Merge(first);
  EXPECT_EQ(empty.open_ns, 30);
  EXPECT_EQ(empty.close, 120);
}

}  // namespace
}  // namespace lockstep
