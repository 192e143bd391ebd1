// The paths that a real feed rarely takes. testing/clients/test_fix_market.py covers the rest.
#include "gateway/fix/market/market_hub.h"

#include <gtest/gtest.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "base/clock.h"
#include "base/strong_id.h"
#include "base/threads/event_ring.h"
#include "base/threads/ingress_ring.h"
#include "base/time_units.h"
#include "gateway/cluster_counters.h"
#include "gateway/fix/codec/framer.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/message_writer.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/codec/validation.h"
#include "gateway/fix/market/market_entries.h"
#include "gateway/fix/market/market_session.h"
#include "gateway/fix/session/fix_counters.h"
#include "gateway/fix/session/fix_services.h"
#include "gateway/fix/session/fix_session.h"
#include "gateway/fix/session/logon.h"
#include "gateway/fix/session/output_buffer.h"
#include "lockstep_sbe/AssetDefinition.h"
#include "lockstep_sbe/SymbolDefinition.h"
#include "market_data/depth_fold.h"
#include "market_data/feed.h"
#include "market_data/feed_messages.h"
#include "market_data/price_levels.h"
#include "protocol/entry.h"
#include "testing/support/one_key.h"

namespace lockstep::fix {
namespace {

// Plays both the feed and the connection of one standard session.
class MarketHubTest : public testing::Test, MarketDataFeed, Transport {
 protected:
  MarketHubTest() {
    std::array<std::byte, 512> event{};
    Encode<sbe::AssetDefinition>(event.data(), event.size()).asset(1);
    services_.reference.Apply(event);
    event = {};
    Encode<sbe::SymbolDefinition>(event.data(), event.size())
        .symbol(1)
        .baseAsset(1)
        .quoteAsset(1)
        .putName(std::string_view("BTCUSDT"));
    services_.reference.Apply(event);
  }

  Intake RequestBids(int depth) {
    MessageWriter writer(Dialect::kStandard);
    writer.Begin(MsgType::kMarketDataRequest)
        .Int(tag::kMdReqId, number_)
        .Int(tag::kSubscriptionRequestType, 1)
        .Int(tag::kMarketDepth, depth);
    writer.Int(tag::kNoMdEntryTypes, 1).Char(tag::kMdEntryType, kBidEntry);
    writer.Int(tag::kNoRelatedSym, 1).Text(tag::kSymbol, "BTCUSDT");
    EXPECT_TRUE(message_.Parse(writer.Finish({"FIRM", "LOCKSTEP", number_, services_.wall_ns})));
    const Intake intake = session_->OnMessage(message_);
    number_ += intake == Intake::kTaken ? 1 : 0;
    return intake;
  }

  void SubscribeToEmptyBook() {
    EXPECT_EQ(RequestBids(0), Intake::kNotNow);
    FeedSnapshot();
    EXPECT_EQ(RequestBids(0), Intake::kTaken);
  }

  void Feed(FrameBuffer frames) {
    hub_.Deliver({}, std::make_shared<const FrameBuffer>(std::move(frames)));
  }
  void FeedSnapshot() {
    FrameBuffer frames;
    AppendDepthSnapshot(frames, {.symbol = SymbolId(1)}, update_id_, book_);
    Feed(frames);
  }
  // Returns the update that the feed would deliver.
  FrameBuffer AddBid(std::int64_t price_ticks) {
    book_.Set(BookSide::kBuy, price_ticks, 1, 1);
    const DepthFold::Change change{price_ticks, 1, 1, BookSide::kBuy};
    ++update_id_;
    FrameBuffer frames;
    AppendDepthUpdate(frames, {.symbol = SymbolId(1)}, update_id_, update_id_, {&change, 1});
    return frames;
  }

  void Wait(std::int64_t seconds) {
    services_.monotonic_ns += seconds * kNsPerSecond;
    hub_.OnTick();
    hub_.OnTick();
  }

  // Reads the output, and returns each message's type and number of entries.
  std::string Read() {
    std::string summary;
    while (!output_.empty()) {
      const std::size_t size = FrameMessage(output_.Front()).size;
      if (!message_.Parse(output_.Front().substr(0, size))) {
        return "garbled";
      }
      EXPECT_EQ(Validate(message_, Dialect::kStandard), std::nullopt);
      summary.append(message_.Text(tag::kMsgType)).append(message_.Text(tag::kNoMdEntries));
      output_.Consume(size);
    }
    return summary;
  }

  void Subscribe(SubscriberId, MarketDataSink&, SymbolId, FeedKind kind, RequestId id) override {
    subscribes_ += kind == FeedKind::kDepth ? 1 : 0;
    feed_request_ = id;
  }
  void Unsubscribe(SubscriberId, MarketDataSink&, SymbolId, FeedKind, RequestId) override {
    ++unsubscribes_;
  }
  void Disconnected(SubscriberId) override {}
  OutputBuffer& output() override { return output_; }
  void Flush() override {}
  void Close() override {}

  int subscribes_ = 0;
  int unsubscribes_ = 0;
  RequestId feed_request_;
  DepthFold book_;
  std::uint64_t update_id_ = 0;
  std::uint64_t number_ = 2;
  Message message_;
  OutputBuffer output_;
  SystemClock clock_;
  testing_support::OneKey keys_{"key", AccountId(1), 0, "secret"};
  IngressRing ingress_{65'536};
  EventRing events_{65'536, INT64_MAX, [] {}};
  Counters counters_;
  ClusterCounters cluster_counters_;
  Services services_{{.clock = clock_,
                      .keys = keys_,
                      .commands = ingress_,
                      .queries = ingress_,
                      .market_data = this},
                     events_.Attach(),
                     counters_,
                     cluster_counters_,
                     [](const std::function<void()>& work) { work(); }};
  MarketHub hub_{services_, SubscriberId(1)};
  Logon logon_{.port = Port::kMarket, .client_comp_id = "FIRM", .server_comp_id = "LOCKSTEP"};
  std::unique_ptr<Session> session_ =
      MakeMarketSession({SessionId(2), services_, *this, logon_}, hub_);
};

TEST_F(MarketHubTest, SendsNewSnapshotsAfterAGapInTheFeed) {
  SubscribeToEmptyBook();
  EXPECT_EQ(RequestBids(1), Intake::kTaken);
  Feed(AddBid(10));
  EXPECT_EQ(Read(), "W0W0X1X1");
  AddBid(11);
  Feed(AddBid(12));
  Wait(1);
  Wait(1);
  EXPECT_EQ(Read(), "");
  EXPECT_EQ(subscribes_, 2);
  FeedSnapshot();
  Feed(AddBid(9));
  EXPECT_EQ(Read(), "W3W1X1");
}

TEST_F(MarketHubTest, AsksAgainIfTheFeedHasRefusedOneOfItsSubscriptions) {
  EXPECT_EQ(RequestBids(0), Intake::kNotNow);
  FrameBuffer refusal;
  AppendUnknownSymbol(refusal, feed_request_);
  Feed(refusal);
  FeedSnapshot();
  EXPECT_EQ(RequestBids(0), Intake::kNotNow);
  Wait(1);
  EXPECT_EQ(subscribes_, 2);
  FeedSnapshot();
  EXPECT_EQ(RequestBids(0), Intake::kTaken);
}

TEST_F(MarketHubTest, DropsABookSomeTimeAfterItsLastSubscriber) {
  SubscribeToEmptyBook();
  Wait(60);
  session_->OnClosed();
  Wait(1);
  EXPECT_EQ(unsubscribes_, 0);
  Wait(5);
  EXPECT_EQ(unsubscribes_, 2);
  Feed(AddBid(10));
  EXPECT_EQ(Read(), "W0");
}

TEST_F(MarketHubTest, HoldsARequestUntilTheClientHasRead) {
  services_.limits.resend_window_bytes = 1;
  SubscribeToEmptyBook();
  EXPECT_EQ(RequestBids(1), Intake::kNotNow);
  EXPECT_EQ(Read(), "W0");
  EXPECT_EQ(RequestBids(1), Intake::kTaken);
}

TEST_F(MarketHubTest, LimitsTheSubscriptionsOfASession) {
  services_.limits.max_subscriptions = 1;
  SubscribeToEmptyBook();
  EXPECT_EQ(RequestBids(1), Intake::kTaken);
  EXPECT_EQ(Read(), "W0Y");
}

}  // namespace
}  // namespace lockstep::fix
