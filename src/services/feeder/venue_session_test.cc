#include "services/feeder/venue_session.h"

#include <gtest/gtest.h>

#include <optional>
#include <string>

namespace lockstep {
namespace {

constexpr std::int64_t kSessionStartNs = 1'777'636'800 * kNsPerSecond;
constexpr std::string_view kGateBook = R"({"channel":"spot.book_ticker","event":"update","result":
    {"t":1777636800000,"s":"BTC_USDT","b":"60000","a":"60001"}})";
constexpr std::string_view kGatePong = R"({"channel":"spot.pong","event":"","result":null})";

class VenueSessionTest : public testing::Test {
 protected:
  VenueSessionTest() { static_cast<void>(session_.NextRequest()); }

  SimulatedClock clock_{kSessionStartNs};
  const Subscription gate_ = ParseSubscription("gate:BTC_USDT").value();
  VenueActivity activity_;
  VenueSession session_{gate_, activity_, clock_};
};

TEST_F(VenueSessionTest, PongsKeepACalmPriceLiveForFiveMinutes) {
  ASSERT_TRUE(session_.OnMessage(kGateBook).ok());
  for (int second = 2; second < 300; second += 2) {
    EXPECT_EQ(session_.NextRequest(), std::nullopt);
    clock_.AdvanceNs(2 * kNsPerSecond);
    ASSERT_EQ(session_.NextRequest(), R"({"time":)" + std::to_string(1'777'636'800 + second) +
                                          R"(,"channel":"spot.ping"})");
    ASSERT_TRUE(session_.OnMessage(kGatePong).ok());
    ASSERT_EQ(session_.price()->time_ns, clock_.WallNs());
    ASSERT_TRUE(session_.CheckAlive().ok());
  }
  EXPECT_EQ(session_.price()->price.Text(), "60000.5");
  clock_.AdvanceNs(2 * kNsPerSecond);
  EXPECT_EQ(session_.CheckAlive().message(), "the venue has sent no price for 5 minutes");
}

TEST_F(VenueSessionTest, NeitherARepeatNorANewConnectionRevivesAFrozenPrice) {
  const auto has_price = [this](const std::string& quantity) {
    VenueSession session(gate_, activity_, clock_);
    EXPECT_TRUE(session
                    .OnMessage(R"({"channel":"spot.book_ticker","event":"update","result":{"t":)" +
                               std::to_string(clock_.WallNs() / kNsPerMs) +
                               R"(,"s":"BTC_USDT","b":"60000","a":"60001","B":")" + quantity +
                               R"("}})")
                    .ok());
    return session.price().has_value();
  };
  for (int minute = 0; minute < 8; ++minute) {
    EXPECT_EQ(has_price("1"), minute < 5) << minute;
    clock_.AdvanceNs(kNsPerMinute);
  }
  EXPECT_TRUE(has_price("2")) << "a market can live without a new price";
}

TEST_F(VenueSessionTest, AFrozenBookStaysFrozenAlthoughATickerPrecedesEachSnapshot) {
  const Subscription coinbase = ParseSubscription("coinbase:BTC-USD").value();
  for (const bool is_first : {true, false}) {
    VenueSession session(coinbase, activity_, clock_);
    ASSERT_TRUE(session
                    .OnMessage(R"({"type":"ticker","product_id":"BTC-USD","price":"59000",
                                   "time":"2026-05-01T06:00:00Z"})")
                    .ok());
    EXPECT_FALSE(session.price()) << "the trade is six hours old";
    ASSERT_TRUE(session
                    .OnMessage(R"({"type":"snapshot","product_id":"BTC-USD",
                                   "bids":[["60000","1"]],"asks":[["60001","1"]]})")
                    .ok());
    EXPECT_EQ(session.price().has_value(), is_first);
    clock_.AdvanceNs(6 * kNsPerMinute);
  }
}

TEST_F(VenueSessionTest, ATickersLastTradeCountsOnlyOnceItHasChanged) {
  const Subscription okx = ParseSubscription("okx:BTC-USDT").value();
  VenueSession session(okx, activity_, clock_);
  for (const std::string last : {"59000", "59000", "59001"}) {
    ASSERT_TRUE(session
                    .OnMessage(R"({"arg":{"channel":"tickers"},"data":[{"instId":"BTC-USDT",
                                   "bidPx":"","askPx":"","ts":"1777636800000","last":")" +
                               last + R"("}]})")
                    .ok());
    EXPECT_EQ(session.price().has_value(), last == "59001");
  }
}

TEST_F(VenueSessionTest, ASilentVenuesPriceAges) {
  ASSERT_TRUE(session_.OnMessage(kGateBook).ok());
  clock_.AdvanceNs(15 * kNsPerSecond);
  EXPECT_EQ(session_.price()->time_ns, kSessionStartNs);
  EXPECT_EQ(session_.CheckAlive().message(), "the venue has sent nothing for 15 s");
}

TEST_F(VenueSessionTest, ABusyVenueIsPingedButItsPongsDoNotRefreshLatePrices) {
  int pings = 0;
  for (int second = 0; second < 30; ++second) {
    clock_.AdvanceNs(kNsPerSecond);
    ASSERT_TRUE(session_.OnMessage(kGateBook).ok());
    pings += session_.NextRequest() ? 1 : 0;
    ASSERT_TRUE(session_.OnMessage(kGatePong).ok());
  }
  EXPECT_EQ(pings, 3);
  EXPECT_EQ(session_.price()->time_ns, kSessionStartNs);
}

TEST_F(VenueSessionTest, APongIsNoPrice) {
  ASSERT_TRUE(session_.OnMessage(kGatePong).ok());
  EXPECT_EQ(session_.price().error().message(), "the venue has sent no price of BTC_USDT yet");
  ASSERT_TRUE(session_.OnMessage(kGateBook).ok());
  ASSERT_TRUE(session_
                  .OnMessage(R"({"channel":"spot.book_ticker","event":"update","result":
                                 {"t":1777636800000,"s":"BTC_USDT","b":"","a":"60001"}})")
                  .ok());
  clock_.AdvanceNs(kNsPerSecond);
  ASSERT_TRUE(session_.OnMessage(kGatePong).ok());
  EXPECT_EQ(session_.price().error().message(), "the venue's book is one-sided or crossed");
}

TEST_F(VenueSessionTest, KucoinIsAskedOnlyAfterItsWelcome) {
  const Subscription kucoin = ParseSubscription("kucoin:BTC-USDT").value();
  VenueSession session(kucoin, activity_, clock_);
  EXPECT_EQ(session.NextRequest(), std::nullopt);
  ASSERT_TRUE(session.OnMessage(R"({"id":"x","type":"welcome"})").ok());
  EXPECT_EQ(session.NextRequest(), kucoin.request);
}

}  // namespace
}  // namespace lockstep
