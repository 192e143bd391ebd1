// What subscribers see during an auction, with events from the real engine: the published book is
// frozen, and a topic carries the indicative price.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/matching_engine.h"
#include "lockstep_sbe/BatchEnd.h"
#include "lockstep_sbe/MoveSymbol.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/rules.h"
#include "testing/market_feed/stream_fixture.h"
#include "testing/support/write_event.h"

namespace lockstep {
namespace {

constexpr std::string_view kAuctionTopic = "/topic/market/auction/BTCUSDT";
constexpr std::string_view kDepthTopic = "/topic/market/depth/BTCUSDT";

class AuctionFeed : public StreamFixture {
 protected:
  AuctionFeed() {
    Apply<sbe::ActivateRules>([](auto& c) { c.rules(kNewestRules).knownByAll(kNewestRules); });
    for (const std::uint32_t asset : {1U, 2U}) {
      Apply<sbe::CreateAsset>([&](auto& c) {
        const char name[16] = {static_cast<char>('A' + asset)};
        c.asset(asset).scale(8).putName(name);
      });
    }
    Apply<sbe::CreateSymbol>([](auto& c) {
      const char name[16] = "BTCUSDT";
      c.symbol(7).baseAsset(1).quoteAsset(2).priceScale(2).quantityScale(3);
      c.status(sbe::TradingStatus::TRADING).putName(name);
    });
    Apply<sbe::CreateAccount>([](auto& c) { c.newAccount(1); });
    for (const std::uint32_t asset : {1U, 2U}) {
      Apply<sbe::Deposit>([&](auto& c) {
        c.targetAccount(1).amount(1'000'000'000'000'000).source(1).number(asset).asset(asset);
      });
    }
  }

  void Order(sbe::Side::Value side, std::int64_t price, std::int64_t lots) {
    Apply<sbe::NewOrder>([&](auto& c) {
      c.header().account(1);
      c.symbol(7).side(side).orderType(sbe::OrderType::LIMIT).timeInForce(sbe::TimeInForce::GTC);
      c.price(price).quantity(lots).putClientOrderId("", 0);
    });
  }

  void SetStatus(sbe::TradingStatus::Value status) {
    Apply<sbe::SetSymbolStatus>([&](auto& c) { c.symbol(7).status(status); });
  }

  std::string Depth() { return QueryJson({.kind = MarketQueryKind::kDepth, .symbols = {kSymbol}}); }

  template <class Codec, class Fill>
  void Apply(const Fill& fill) {
    std::vector<std::byte> command(512);
    auto codec = Encode<Codec>(command.data(), command.size());
    std::memset(command.data() + kMessageHeaderBytes, 0, Codec::sbeBlockLength());
    fill(codec);
    command.resize(kMessageHeaderBytes + codec.encodedLength());
    std::vector<std::byte> buffer(1'024);
    EntryBuilder builder(buffer.data(), buffer.size());
    builder.Begin(1, 1, static_cast<std::uint64_t>(++position_));
    ASSERT_TRUE(builder.Add(command));
    engine_.Apply(position_, clock_.WallNs(), builder.Finish());
    testing_support::WriteEvent<sbe::BatchEnd>(
        ring_, [&](sbe::BatchEnd& end) { end.position(position_).timestampNs(clock_.WallNs()); });
    ring_.Publish();
    Work();
  }

  MatchingEngine engine_{EngineLimits::ForTests(), ring_};
};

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
