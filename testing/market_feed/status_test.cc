// The STATUS subscription and the same messages in the UDP feed, with events from the real engine.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/time_units.h"
#include "client/wire.h"
#include "lockstep_sbe/StatusUpdate.h"
#include "market_data/events_router.h"
#include "market_data/feed.h"
#include "market_data/packet_feed.h"
#include "protocol/entry.h"
#include "protocol/frame.h"
#include "testing/market_feed/engine_fixture.h"

namespace lockstep {
namespace {

struct StatusLog final : MarketDataSink {
  void Deliver(std::span<const SubscriberId> /*subscribers*/,
               std::shared_ptr<const std::vector<std::byte>> frames) override {
    Read(*frames);
  }

  void Read(std::span<const std::byte> rest) {
    for (; !rest.empty(); rest = rest.subspan(ReadFrameHeader(rest).length)) {
      const auto message = rest.first(ReadFrameHeader(rest).length).subspan(kFrameHeaderBytes);
      if (auto update = As<sbe::StatusUpdate, 1>(message)) {
        Describe(*update);
      }
    }
  }

  void Describe(sbe::StatusUpdate& update) {
    EXPECT_EQ(update.header().symbolSequence(), 0U) << "older UDP receivers must skip it";
    EXPECT_NE(update.header().timestampNs(), 0);
    text += sbe::TradingStatus::c_str(update.status());
    if (update.auctionState() != sbe::AuctionState::NONE) {
      text += fmt::format(" {} {}@{} {:+}", sbe::AuctionState::c_str(update.auctionState()),
                          update.auctionQuantity(), update.auctionPrice(), update.auctionSurplus());
    }
    if (update.migration() != 0) {
      text += fmt::format(" {} {}{}", sbe::SymbolRole::c_str(update.role()), update.migration(),
                          update.getClusterAsString());
    }
    text += update.delistNs() != 0 ? " delisting;" : ";";
  }

  std::string text;
};

class StatusFeedTest : public EngineFixture {
 protected:
  StatusFeedTest() {
    router_.SetPacketFeed(packets_);
    packets_.Begin();
    router_.Subscribe(kAnna, tcp_, kSymbol, FeedKind::kStatus, {});
    Work();
    EXPECT_EQ(std::exchange(tcp_.text, {}), "TRADING;");
  }

  std::string News() {
    EXPECT_EQ(std::exchange(udp_.text, {}), tcp_.text);
    return std::exchange(tcp_.text, {});
  }

  static std::string ResponseOf(EventsRouter& router) {
    StatusLog log;
    router.Subscribe(kBert, log, kSymbol, FeedKind::kStatus, {});
    router.Unsubscribe(kBert, log, kSymbol, FeedKind::kStatus, {});
    while (router.DoWork() != 0) {
    }
    return log.text;
  }

  std::string AfterRestart() {
    EventsRouter restarted(ring_.Attach());
    engine_.WriteImage();
    ring_.Publish();
    reader_.Poll([](std::span<const std::byte> /*image*/) {}, SIZE_MAX);
    return ResponseOf(restarted);
  }

  void TickAfter(std::int64_t seconds) {
    Pass(seconds * kNsPerSecond);
    Apply<sbe::Tick>([](auto& /*tick*/) {});
  }

  void Migrate(std::uint64_t number, sbe::MoveStep::Value step) {
    Apply<sbe::MoveSymbol>(
        [&](auto& c) { c.symbol(7).number(number).step(step).putCluster(std::string("B")); });
  }

  StatusLog tcp_;
  StatusLog udp_;
  PacketFeed packets_{1, 0, clock_,
                      [this](std::span<const std::byte> packet) { udp_.Read(packet); }};
};

TEST_F(StatusFeedTest, EachStatusIsAnnouncedOnce) {
  using enum sbe::TradingStatus::Value;
  for (const auto status : {POST_ONLY, CANCEL_ONLY, CLOSED, TRADING, HALT, HALT}) {
    SetStatus(status);
  }
  EXPECT_EQ(News(), "POST_ONLY;CANCEL_ONLY;CLOSED;TRADING;HALT;");
  EXPECT_EQ(AfterRestart(), "HALT;");
}

TEST_F(StatusFeedTest, AnAuctionHasItsFigures) {
  SetStatus(sbe::TradingStatus::AUCTION);
  Order(sbe::Side::BUY, 10'200, 3'000);
  Order(sbe::Side::SELL, 10'000, 4'000);
  TickAfter(1);
  TickAfter(1);
  EXPECT_EQ(News(), "AUCTION STARTED 0@0 +0;AUCTION COLLECTING 3000@10000 -1000;");
  EXPECT_EQ(ResponseOf(router_), "AUCTION COLLECTING 3000@10000 -1000;");
  TickAfter(46);
  EXPECT_EQ(News(), "TRADING DONE 3000@10000 -1000;");
  EXPECT_EQ(ResponseOf(router_), "TRADING;");
}

TEST_F(StatusFeedTest, ADelistingIsAnnouncedAndThenCloses) {
  Apply<sbe::DelistSymbol>([](auto& c) { c.symbol(7).delistNs(kStartNs + kMinute); });
  EXPECT_EQ(AfterRestart(), "TRADING delisting;");
  TickAfter(61);
  EXPECT_EQ(News(), "TRADING delisting;CLOSED delisting;");
}

TEST_F(StatusFeedTest, ALossAndAHaltOfAllMarketsAreAnnounced) {
  Apply<sbe::TimelineStep>([](auto& c) {
    c.kind(sbe::TimelineStepKind::BEGIN)
        .timeline(5)
        .lostAfter(1)
        .cause(1)
        .options(1)
        .putPeer("", 0);
  });
  ApplyEntry(HaltingEntry());
  EXPECT_EQ(News(), "CANCEL_ONLY;HALT;");
}

TEST_F(StatusFeedTest, AMigrationNamesItsTarget) {
  Migrate(1, sbe::MoveStep::EXPORT_AHEAD);
  EXPECT_EQ(News(), "");
  Migrate(1, sbe::MoveStep::EXPORT_SYMBOL);
  Migrate(1, sbe::MoveStep::EXPORT_BACK);
  EXPECT_EQ(News(), "CLOSED FROZEN 1B;TRADING OPEN 1;");
  Migrate(2, sbe::MoveStep::EXPORT_SYMBOL);
  EXPECT_EQ(AfterRestart(), "CLOSED FROZEN 2B;");
  Migrate(2, sbe::MoveStep::EXPORT_DONE);
  EXPECT_EQ(News(), "CLOSED FROZEN 2B;CLOSED AWAY 2B;");
}

}  // namespace
}  // namespace lockstep
