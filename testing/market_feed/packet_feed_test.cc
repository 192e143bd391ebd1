#include "market_data/packet_feed.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "base/clock.h"
#include "testing/market_feed/engine_market.h"
#include "testing/support/udp_receiver.h"

namespace lockstep {
namespace {

class PacketFeedTest : public ::testing::Test {
 protected:
  static constexpr std::uint64_t kFeedId = 77;

  PacketFeedTest() { market_.router().SetPacketFeed(feed_); }

  void ApplyEntries(int count) {
    for (int entry = 0; entry < count; ++entry) {
      market_.ApplyRandomEntry(1 + entry % 40);
      market_.Route();
    }
  }
  void Pass(std::int64_t ns) {
    clock_.AdvanceNs(ns);
    feed_.Flush();
  }

  SimulatedClock clock_{1'000'000};
  std::vector<ReceivedPacket> sent_;
  PacketFeed feed_{kFeedId, 2, clock_, [this](std::span<const std::byte> packet) {
                     sent_.push_back(ParseValidPacket(packet));
                   }};
  EngineMarket market_{1, EngineMarket::Routing::kManual};
};

TEST_F(PacketFeedTest, ThePacketsAloneGiveTheEnginesBook) {
  feed_.Begin();
  market_.Lead();
  market_.SetUp();
  ApplyEntries(1'000);
  PacketBook book(EngineMarket::kSymbol.value());
  std::uint64_t number = 0;
  for (const ReceivedPacket& packet : sent_) {
    ASSERT_EQ(packet.number, ++number);
    ASSERT_TRUE(packet.feed_id == kFeedId && packet.member == 2);
    book.Apply(packet);
  }
  EXPECT_GT(sent_.size(), 1'000U) << "some entries need several packets";
  EXPECT_EQ(book.sequence(), market_.symbol_sequence());
  std::vector<FoldedOrder> orders = book.Orders();
  std::ranges::sort(orders, {}, &FoldedOrder::order_id);
  EXPECT_EQ(orders, market_.OpenOrders());
}

TEST_F(PacketFeedTest, SendsNothingBeforeItBegins) {
  market_.Lead();
  market_.SetUp();
  ApplyEntries(10);
  Pass(PacketFeed::kHeartbeatNs);
  EXPECT_TRUE(sent_.empty());
}

TEST_F(PacketFeedTest, AReplayedEntryIsNotSent) {
  feed_.Begin();
  market_.SetUp();
  ApplyEntries(10);
  ASSERT_EQ(sent_.size(), 1U);
  EXPECT_TRUE(sent_[0].messages.empty());
}

TEST_F(PacketFeedTest, AHeartbeatFollowsEachSilence) {
  feed_.Begin();
  Pass(0);
  Pass(PacketFeed::kHeartbeatNs - 1);
  EXPECT_EQ(sent_.size(), 1U);
  EXPECT_EQ(feed_.MaxSleepNs(), 1);
  Pass(1);
  ASSERT_EQ(sent_.size(), 2U);
  EXPECT_EQ(sent_[1].number, 2U);
}

TEST_F(PacketFeedTest, TheNewestPacketsCanBeFound) {
  feed_.Begin();
  while (sent_.size() < PacketStore::kCapacity + 10) {
    Pass(PacketFeed::kHeartbeatNs);
  }
  const PacketStore& store = feed_.store();
  const PacketStore::Found oldest = store.Find(kFeedId, 11, SIZE_MAX);
  EXPECT_EQ(oldest.first_available, 11U);
  ASSERT_EQ(oldest.packets.size(), PacketStore::kMaxResend);
  EXPECT_EQ(ReceivedPacket::Parse(*oldest.packets[0]), sent_[10]);
  EXPECT_EQ(store.Find(kFeedId, sent_.size() - 1, 5).packets.size(), 2U);
  for (const std::uint64_t missing : {0UL, 10UL, sent_.size() + 1, UINT64_MAX}) {
    EXPECT_TRUE(store.Find(kFeedId, missing, 5).packets.empty()) << missing;
  }
  EXPECT_TRUE(store.Find(kFeedId + 1, 11, 5).packets.empty());
}

}  // namespace
}  // namespace lockstep
