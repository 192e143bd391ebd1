// The first value that a subscription receives while the market is quiet.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <string_view>
#include <vector>

#include "base/time_units.h"
#include "testing/market_feed/stream_fixture.h"

namespace lockstep {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

class FirstValue : public StreamFixture {
 protected:
  // Bids at 999.00, asks at 1002.00, and two trades one hour ago, the last at 1002.00.
  void SetUp() override {
    Define();
    Bid(99'900, 150'000);
    Ask(100'100, 100'000);
    Ask(100'200, 300'000);
    Buy(120'000);
    End();
    Pass(kHour);
  }

  std::string First(SubscriberId subscriber, std::string_view name) {
    Subscribe(subscriber, std::string(name));
    const std::vector<std::string> messages = sink_.Take(subscriber, name);
    EXPECT_EQ(messages.size(), 1U) << name;
    return messages.empty() ? "" : messages.front();
  }
};

TEST_F(FirstValue, HasTheSameFormatAndValuesAsAnUpdate) {
  EXPECT_EQ(
      First(kAnna, "btcusdt@ticker"),
      R"({"e":"24hrTicker","E":1767229200000,"s":"BTCUSDT","p":"1.00000000","P":"0.100","w":"1001.16666666","x":"0.00000000","c":"1002.00000000","Q":"0.20000000","b":"999.00000000","B":"1.50000000","a":"1002.00000000","A":"2.80000000","o":"1001.00000000","h":"1002.00000000","l":"1001.00000000","v":"1.20000000","q":"1201.40000000","O":1767142800000,"C":1767229200000,"F":1,"L":2,"n":2})");
  const std::string mini =
      R"({"e":"24hrMiniTicker","E":1767229200000,"s":"BTCUSDT","c":"1002.00000000","o":"1001.00000000","h":"1002.00000000","l":"1001.00000000","v":"1.20000000","q":"1201.40000000"})";
  EXPECT_EQ(First(kAnna, "btcusdt@miniTicker"), mini);
  EXPECT_EQ(First(kAnna, "!miniTicker@arr"), "[" + mini + "]");
  EXPECT_EQ(
      First(kAnna, "btcusdt@bookTicker"),
      R"({"u":6,"s":"BTCUSDT","b":"999.00000000","B":"1.50000000","a":"1002.00000000","A":"2.80000000"})");
  EXPECT_EQ(
      First(kAnna, "btcusdt@depth5"),
      R"({"lastUpdateId":6,"bids":[["999.00000000","1.50000000"]],"asks":[["1002.00000000","2.80000000"]]})");
  EXPECT_EQ(
      First(kAnna, "btcusdt@avgPrice"),
      R"({"e":"avgPrice","E":1767229200000,"s":"BTCUSDT","i":"5m","w":"1002.00000000","T":1767225600000})");
  Pass(kMinute);
  EXPECT_THAT(sink_.Take(kAnna), IsEmpty()) << "nothing has changed since";
}

// Clients act when a candle closes, so an old candle must not be reported as closed again.
TEST_F(FirstValue, OfAQuietKlineIsTheCurrentCandleAtTheLastPrice) {
  EXPECT_EQ(
      First(kAnna, "btcusdt@kline_1m"),
      R"({"e":"kline","E":1767229200000,"s":"BTCUSDT","k":{"t":1767229200000,"T":1767229259999,"s":"BTCUSDT","i":"1m","f":-1,"L":-1,"o":"1002.00000000","c":"1002.00000000","h":"1002.00000000","l":"1002.00000000","v":"0.00000000","n":0,"x":false,"q":"0.00000000","V":"0.00000000","Q":"0.00000000","B":"0"}})");
  EXPECT_THAT(First(kAnna, "btcusdt@kline_1d"), HasSubstr(R"("n":2,"x":false)"));
  Sell(1);
  End();
  Pass(2 * kNsPerSecond);
  EXPECT_THAT(Take("btcusdt@kline_1m"),
              ElementsAre(HasSubstr(R"("k":{"t":1767229200000,"T":1767229259999,)")));
}

TEST_F(FirstValue, GoesOnlyToTheNewSubscriberAndRepeatsOnResubscribe) {
  for (const char* name : {"btcusdt@ticker", "btcusdt@bookTicker", "btcusdt@depth5",
                           "btcusdt@kline_1m", "!miniTicker@arr"}) {
    First(kAnna, name);
    First(kBert, name);
    EXPECT_THAT(sink_.Take(kAnna), IsEmpty()) << name;
    First(kAnna, name);
    EXPECT_THAT(sink_.Take(kBert), IsEmpty()) << name;
  }
  Sell(150'000);
  End();
  Pass(2 * kNsPerSecond);
  EXPECT_EQ(sink_.Take(kAnna), sink_.Take(kBert)) << "later updates go to all subscribers";
}

TEST_F(FirstValue, IsNotSentOnEventStreams) {
  for (const char* name : {"btcusdt@trade", "btcusdt@aggTrade", "btcusdt@depth",
                           "btcusdt@depth@100ms", "/topic/market/depth/BTCUSDT", "no stream"}) {
    Subscribe(kAnna, name);
  }
  Pass(kNsPerSecond);
  EXPECT_THAT(sink_.Take(kAnna), IsEmpty());
}

// The first value is never newer than the next update, so later updates continue from it.
TEST_F(FirstValue, IsFollowedByAPendingUpdate) {
  First(kAnna, "!miniTicker@arr");
  Buy(1);
  End();
  EXPECT_THAT(First(kBert, "!miniTicker@arr"), HasSubstr(R"("c":"1002.00000000")"));
  Pass(kNsPerSecond);
  EXPECT_THAT(sink_.Take(kBert), ElementsAre(HasSubstr(R"("v":"1.20001000")")));
}

TEST_F(StreamFixture, AMarketThatNeverTradedHasATickerAndNoCandle) {
  Define();
  Subscribe(kAnna, "btcusdt@bookTicker");
  Subscribe(kAnna, "btcusdt@kline_1m");
  EXPECT_THAT(
      sink_.Take(kAnna),
      ElementsAre(
          R"({"u":1,"s":"BTCUSDT","b":"0.00000000","B":"0.00000000","a":"0.00000000","A":"0.00000000"})"));
  Subscribe(kBert, "btcusdt@ticker");
  EXPECT_THAT(sink_.Take(kBert), ElementsAre(HasSubstr(R"("c":"0.00000000")")));
}

}  // namespace
}  // namespace lockstep
