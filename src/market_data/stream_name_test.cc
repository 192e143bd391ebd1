#include "market_data/stream_name.h"

#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/time_units.h"
#include "protocol/candle.h"

namespace lockstep {
namespace {

struct Case {
  std::string_view name;
  StreamKey key;
};

TEST(StreamName, ParsesValidNames) {
  const std::vector<Case> cases = {
      {"btcusdt@trade", {.kind = StreamKind::kTrade, .symbol = "btcusdt"}},
      {"btcusdt@aggTrade", {.kind = StreamKind::kAggregateTrade, .symbol = "btcusdt"}},
      {"btcusdt@bookTicker", {.kind = StreamKind::kBookTicker, .symbol = "btcusdt"}},
      {"x-1@depth",
       {.kind = StreamKind::kDiffDepth, .symbol = "x-1", .period_ns = 1'000 * kNsPerMs}},
      {"x@depth@1000ms",
       {.kind = StreamKind::kDiffDepth, .symbol = "x", .period_ns = 1'000 * kNsPerMs}},
      {"x@depth@100ms",
       {.kind = StreamKind::kDiffDepth, .symbol = "x", .period_ns = 100 * kNsPerMs}},
      {"x@depth5",
       {.kind = StreamKind::kPartialDepth,
        .symbol = "x",
        .period_ns = 1'000 * kNsPerMs,
        .levels = 5}},
      {"x@depth10@100ms",
       {.kind = StreamKind::kPartialDepth,
        .symbol = "x",
        .period_ns = 100 * kNsPerMs,
        .levels = 10}},
      {"x@depth20@1000ms",
       {.kind = StreamKind::kPartialDepth,
        .symbol = "x",
        .period_ns = 1'000 * kNsPerMs,
        .levels = 20}},
      {"x@ticker", {.kind = StreamKind::kTicker, .symbol = "x", .period_ns = 1'000 * kNsPerMs}},
      {"x@miniTicker",
       {.kind = StreamKind::kMiniTicker, .symbol = "x", .period_ns = 1'000 * kNsPerMs}},
      {"x@avgPrice",
       {.kind = StreamKind::kAveragePrice, .symbol = "x", .period_ns = 1'000 * kNsPerMs}},
      {"x@kline_1s",
       {.kind = StreamKind::kKline,
        .symbol = "x",
        .period_ns = 1'000 * kNsPerMs,
        .interval = CandleInterval::k1s}},
      {"x@kline_1M",
       {.kind = StreamKind::kKline,
        .symbol = "x",
        .period_ns = 2'000 * kNsPerMs,
        .interval = CandleInterval::k1M}},
      {"!miniTicker@arr",
       {.kind = StreamKind::kMiniTicker, .symbol = {}, .period_ns = 1'000 * kNsPerMs}},
      {"!miniTicker@arr@1000ms",
       {.kind = StreamKind::kMiniTicker, .symbol = {}, .period_ns = 1'000 * kNsPerMs}},
      {"x.p@depth", {.kind = StreamKind::kDiffDepth, .symbol = "x.p", .period_ns = 250 * kNsPerMs}},
      {"x.p@depth@0ms", {.kind = StreamKind::kDiffDepth, .symbol = "x.p"}},
      {"x@ticker_4h",
       {.kind = StreamKind::kWindowTicker,
        .symbol = "x",
        .period_ns = kNsPerSecond,
        .window_minutes = 240}},
      {"!ticker.p@arr",
       {.kind = StreamKind::kTicker,
        .symbol = {},
        .period_ns = kNsPerSecond,
        .of_contracts = true}},
      {"/topic/market/trade/BTCUSDT", {.kind = StreamKind::kTrade, .symbol = "btcusdt"}},
      {"/topic/market/depth/BTCUSDT", {.kind = StreamKind::kDiffDepth, .symbol = "btcusdt"}},
  };
  for (const Case& expected : cases) {
    EXPECT_EQ(ParseStreamName(expected.name), expected.key) << expected.name;
  }
}

TEST(StreamName, ParsesEveryKlineInterval) {
  for (int i = 0; i < kCandleIntervals; ++i) {
    const auto interval = static_cast<CandleInterval>(i);
    const std::string name = "btcusdt@kline_" + std::string(CandleIntervalText(interval));
    const std::optional<StreamKey> key = ParseStreamName(name);
    ASSERT_TRUE(key.has_value()) << name;
    EXPECT_EQ(key->interval, interval) << name;
  }
}

TEST(StreamName, RejectsInvalidNames) {
  for (const std::string_view name : {"",
                                      "@",
                                      "@trade",
                                      "btcusdt",
                                      "btcusdt@",
                                      "BTCUSDT@trade",
                                      "btcUsdt@trade",
                                      "btcusdt@trades",
                                      "btcusdt@depth7",
                                      "btcusdt@depth5@50ms",
                                      "btcusdt@depth@100ms@100ms",
                                      "btcusdt@kline_",
                                      "btcusdt@kline_2m",
                                      "btcusdt@kline_6h@+08:00",
                                      "btcusdt@kline_1d@+08:00",
                                      "btcusdt@depth@0ms",
                                      "btcusdt@markPrice",
                                      "!miniTicker",
                                      "!ticker_2h@arr",
                                      "!x@trade",
                                      "/topic",
                                      "/topic/market/trade/",
                                      "/topic/market/kline/BTCUSDT",
                                      "btcusdt@trade "}) {
    EXPECT_EQ(ParseStreamName(name), std::nullopt) << name;
  }
}

}  // namespace
}  // namespace lockstep
