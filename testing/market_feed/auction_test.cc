// What subscribers see during an auction, with events from the real engine: the published book is
// frozen, and a topic carries the indicative price.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "lockstep_sbe/MoveSymbol.h"
#include "testing/market_feed/engine_fixture.h"

namespace lockstep {
namespace {

constexpr std::string_view kAuctionTopic = "/topic/market/auction/BTCUSDT";
constexpr std::string_view kDepthTopic = "/topic/market/depth/BTCUSDT";

using AuctionFeed = EngineFixture;

TEST_F(AuctionFeed, ThePublishedBookIsFrozenDuringAnAuction) {
  Order(sbe::Side::BUY, 9'900, 1'000);
  Subscribe(kAnna, std::string(kAuctionTopic));
  Subscribe(kAnna, std::string(kDepthTopic));
  const std::string bids = R"("bids":[["99.00000000","1.00000000"]],"asks":[]})";
  EXPECT_TRUE(Depth().ends_with(bids)) << Depth();
  SetStatus(sbe::TradingStatus::AUCTION);
  const std::vector<std::string> begun = Take(kAuctionTopic);
  ASSERT_EQ(begun.size(), 1U);
  EXPECT_EQ(begun.front(),
            R"({"e":"auction","E":1767225600000,"s":"BTCUSDT","x":"STARTED","p":"0.00000000",)"
            R"("q":"0.00000000","d":"0.00000000","T":1767225630000})");
  static_cast<void>(Take(kDepthTopic));
  Order(sbe::Side::BUY, 10'200, 3'000);
  Order(sbe::Side::SELL, 10'000, 4'000);
  EXPECT_TRUE(Depth().ends_with(bids)) << Depth();
  EXPECT_TRUE(Take(kDepthTopic).empty());
  Pass(kNsPerSecond);
  Order(sbe::Side::BUY, 9'900, 1'000);
  const std::vector<std::string> now = Take(kAuctionTopic);
  ASSERT_EQ(now.size(), 1U);
  EXPECT_TRUE(now.front().contains(
      R"("x":"COLLECTING","p":"100.00000000","q":"3.00000000","d":"-1.00000000",)"))
      << now.front();

  Pass(46 * kNsPerSecond);
  Order(sbe::Side::BUY, 9'800, 1'000);
  EXPECT_TRUE(Take(kAuctionTopic).back().contains(R"("x":"DONE","p":"100.00000000",)"));
  EXPECT_TRUE(
      Depth().ends_with(R"("bids":[["99.00000000","2.00000000"],["98.00000000","1.00000000"]],)"
                        R"("asks":[["100.00000000","1.00000000"]]})"))
      << Depth();
  EXPECT_EQ(Take(kDepthTopic).size(), 1U);
}

// An image is what market data gets after a restart.
TEST_F(AuctionFeed, TheCrossedBookOfAHaltedAuctionIsHiddenAfterARestart) {
  SetStatus(sbe::TradingStatus::AUCTION);
  Order(sbe::Side::BUY, 10'200, 3'000);
  Order(sbe::Side::SELL, 10'000, 4'000);
  SetStatus(sbe::TradingStatus::HALT);
  EventRing::Reader& reader = ring_.Attach();
  StreamPublisher streams(clock_, reader.waker());
  EventsRouter restarted(reader, &streams);
  engine_.WriteImage();
  ring_.Publish();
  const auto query = [&](MarketQueryKind kind) {
    std::string response;
    streams.Ask({.kind = kind, .symbols = {kSymbol}},
                [&](std::string text) { response = std::move(text); });
    while (restarted.DoWork() != 0) {
    }
    return response;
  };
  reader_.Poll([](std::span<const std::byte> /*image*/) {}, SIZE_MAX);
  EXPECT_THAT(query(MarketQueryKind::kDepth), testing::EndsWith(R"("bids":[],"asks":[]})"));
  EXPECT_THAT(query(MarketQueryKind::kBookTicker),
              testing::HasSubstr(R"("bidPrice":"0.00000000")"));
  SetStatus(sbe::TradingStatus::TRADING);
  EXPECT_THAT(query(MarketQueryKind::kDepth),
              testing::EndsWith(R"("bids":[],"asks":[["100.00000000","1.00000000"]]})"));
}

TEST_F(AuctionFeed, PendingDepthIsSentWhenAMigrationFreezesTheSymbol) {
  Subscribe(kAnna, "btcusdt@depth");
  Order(sbe::Side::BUY, 9'900, 1'000);
  EXPECT_TRUE(Take("btcusdt@depth").empty());
  Apply<sbe::MoveSymbol>([](auto& c) {
    c.symbol(7).number(1).step(sbe::MoveStep::EXPORT_SYMBOL).putCluster(std::string("B"));
  });
  EXPECT_THAT(Take("btcusdt@depth"),
              testing::ElementsAre(testing::HasSubstr(R"("b":[["99.00000000","1.00000000"]])")));
}

}  // namespace
}  // namespace lockstep
