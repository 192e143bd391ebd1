#include "services/edge/redundant_stream.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace lockstep {
namespace {

std::string Trade(int number) {
  return R"({"e":"trade","E":1,"s":"BTCUSDT","t":)" + std::to_string(number) + "}";
}
std::string Depth(int first, int last) {
  return R"({"e":"depthUpdate","E":1,"s":"BTCUSDT","U":)" + std::to_string(first) + R"(,"u":)" +
         std::to_string(last) + R"(,"b":[["1","2"]],"a":[]})";
}

TEST(RedundantStream, ContinuesWithTheMessagesThatOnlyTheBackupSent) {
  RedundantStream stream("btcusdt@trade");
  EXPECT_EQ(stream.OnPrimary(Trade(1)), Trade(1));
  stream.OnBackup(Trade(1), 10);
  stream.OnBackup(Trade(2), 20);
  stream.OnBackup(Trade(3), 30);
  EXPECT_EQ(stream.BehindSince(), 20);
  EXPECT_EQ(stream.OnPrimary(Trade(2)), Trade(2));
  EXPECT_EQ(stream.Switch(), std::vector{Trade(3)});
  EXPECT_EQ(stream.OnPrimary(Trade(3)), std::nullopt);
  EXPECT_EQ(stream.OnPrimary(Trade(4)), Trade(4));
  EXPECT_TRUE(stream.Switch().empty());
}

TEST(RedundantStream, DepthHasNoGapOrOverlapAfterFailover) {
  RedundantStream stream("btcusdt@depth@100ms");
  EXPECT_EQ(stream.OnPrimary(Depth(1, 20)), Depth(1, 20));
  stream.OnBackup(Depth(1, 15), 10);
  stream.OnBackup(Depth(16, 25), 20);
  stream.OnBackup(Depth(26, 30), 30);
  EXPECT_EQ(stream.Switch(), (std::vector{Depth(21, 25), Depth(26, 30)}));
  // The other line was behind when it became the primary.
  EXPECT_EQ(stream.OnPrimary(Depth(31, 40)), Depth(31, 40));
  EXPECT_TRUE(stream.Switch().empty());
  EXPECT_EQ(stream.OnPrimary(Depth(35, 44)), Depth(41, 44));
}

TEST(RedundantStream, UnnumberedMessagesPassThroughFromThePrimary) {
  RedundantStream stream("btcusdt@kline_1m");
  stream.OnBackup(R"({"e":"kline"})", 10);
  EXPECT_EQ(stream.OnPrimary(R"({"e":"kline"})"), R"({"e":"kline"})");
  EXPECT_TRUE(stream.Switch().empty());
}

std::string Best(int update_id, const std::string& price) {
  return R"({"u":)" + std::to_string(update_id) + R"(,"s":"BTCUSDT","b":")" + price + R"("})";
}
std::string Mini(int time, const std::string& symbol, const std::string& price) {
  return R"({"e":"24hrMiniTicker","E":)" + std::to_string(time) + R"(,"s":")" + symbol +
         R"(","c":")" + price + R"("})";
}

// A subscription starts with the current value, which carries the book's current update id.
TEST(RedundantStream, LaterLineWithTheSameBestPricesIsNotAhead) {
  RedundantStream stream("btcusdt@bookTicker");
  EXPECT_EQ(stream.OnPrimary(Best(100, "1")), Best(100, "1"));
  stream.OnBackup(Best(105, "1"), 10);
  EXPECT_EQ(stream.BehindSince(), INT64_MAX);
  EXPECT_TRUE(stream.Switch().empty());
  EXPECT_EQ(stream.OnPrimary(Best(107, "1")), std::nullopt) << "the same line, reconnected";

  // The primary line is behind when the backup line starts.
  stream.OnBackup(Best(120, "2"), 20);
  EXPECT_EQ(stream.BehindSince(), 20);
  EXPECT_EQ(stream.OnPrimary(Best(110, "2")), Best(110, "2"));
  EXPECT_EQ(stream.BehindSince(), INT64_MAX);

  stream.OnBackup(Best(121, "3"), 30);
  stream.OnBackup(Best(122, "2"), 40);
  EXPECT_EQ(stream.Switch(), (std::vector{Best(121, "3"), Best(122, "2")}));
}

// In a quiet market, the next update may not come for a long time.
TEST(RedundantStream, ValueIsDeliveredOnceAndSurvivesFailover) {
  RedundantStream stream("btcusdt@miniTicker");
  EXPECT_EQ(stream.OnPrimary(Mini(10, "A", "1")), Mini(10, "A", "1"));
  stream.OnBackup(Mini(11, "A", "1"), 1);
  EXPECT_TRUE(stream.Switch().empty());
  EXPECT_EQ(stream.OnPrimary(Mini(12, "A", "1")), std::nullopt);
  stream.OnBackup(Mini(13, "A", "2"), 2);
  stream.OnBackup(Mini(14, "A", "3"), 3);
  EXPECT_EQ(stream.BehindSince(), INT64_MAX) << "the nodes' periods end at different moments";
  EXPECT_EQ(stream.Switch(), std::vector{Mini(14, "A", "3")});
  EXPECT_EQ(stream.OnPrimary(Mini(15, "A", "3")), std::nullopt);
  EXPECT_EQ(stream.OnPrimary(Mini(16, "A", "4")), Mini(16, "A", "4"));
}

TEST(RedundantStream, OnlyChangedArrayElementsAreDelivered) {
  RedundantStream stream("!miniTicker@arr");
  const std::string all = "[" + Mini(10, "A", "1") + "," + Mini(10, "B", "1") + "]";
  EXPECT_EQ(stream.OnPrimary(all), all);
  EXPECT_TRUE(stream.IsWholeValue(all));
  EXPECT_FALSE(stream.IsWholeValue("[" + Mini(10, "A", "1") + "]"));
  EXPECT_EQ(stream.OnPrimary("[" + Mini(11, "A", "1") + "," + Mini(11, "B", "2") + "]"),
            "[" + Mini(11, "B", "2") + "]");
  EXPECT_EQ(stream.OnPrimary("[" + Mini(12, "A", "1") + "," + Mini(12, "B", "2") + "]"),
            std::nullopt);
  stream.OnBackup("[" + Mini(13, "A", "1") + "," + Mini(13, "B", "3") + "]", 1);
  EXPECT_EQ(stream.Switch(), std::vector{"[" + Mini(13, "B", "3") + "]"});
}

// A bot treats a silent mark price stream as dead.
TEST(RedundantStream, UnchangedMarkPriceIsDeliveredOncePerPeriod) {
  for (const bool is_array : {false, true}) {
    const auto mark = [is_array](int second) {
      const std::string one = R"({"e":"markPriceUpdate","E":)" + std::to_string(second * 1'000) +
                              R"(,"s":"BTCUSDT","p":"60000"})";
      return is_array ? "[" + one + "]" : one;
    };
    RedundantStream stream(is_array ? "!markPrice@arr@1s" : "btcusdt.p@markPrice@1s");
    EXPECT_EQ(stream.OnPrimary(mark(1)), mark(1));
    EXPECT_EQ(stream.OnPrimary(mark(2)), mark(2));
    EXPECT_EQ(stream.OnPrimary(mark(2)), std::nullopt) << "repeated for a new subscription";
    stream.OnBackup(mark(2), 1);
    stream.OnBackup(mark(3), 2);
    EXPECT_EQ(stream.Switch(), std::vector{mark(3)});
    EXPECT_EQ(stream.OnPrimary(mark(2)), std::nullopt) << "from a node that lags";
    EXPECT_EQ(stream.OnPrimary(mark(4)), mark(4));
  }
}

TEST(RedundantStream, OnlyValueStreamsHaveACurrentValue) {
  for (const char* name : {"btcusdt@trade", "btcusdt@aggTrade", "btcusdt@depth@100ms"}) {
    EXPECT_FALSE(RedundantStream(name).has_current_value()) << name;
  }
  for (const char* name : {"btcusdt@ticker", "btcusdt@bookTicker", "btcusdt@depth5@100ms",
                           "btcusdt@kline_1m", "btcusdt@avgPrice", "!miniTicker@arr"}) {
    EXPECT_TRUE(RedundantStream(name).has_current_value()) << name;
  }
}

}  // namespace
}  // namespace lockstep
