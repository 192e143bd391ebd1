// Three nodes send their UDP feeds to one multicast group. A receiver that loses packets follows
// docs/trade/udp-feed.md, and each feed gives it the market's book.

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <fstream>
#include <map>
#include <memory>
#include <random>

#include "client/sbe_client.h"
#include "testing/faults/fault_fixture.h"
#include "testing/support/udp_receiver.h"

namespace lockstep::testing_system {
namespace {

class MulticastTest : public FaultTest {
 protected:
  static constexpr std::uint32_t kSymbol = 1;

  struct Feed {
    PacketBook book;
    std::uint64_t next_number = 0;
    bool has_ended = false;
  };

  void SetUp() override {
    MakeHosts({});
    if (IsSkipped() || HasFatalFailure()) {
      return;
    }
    for (int member = 0; member < kNodes; ++member) {
      std::ofstream(cluster().settings_path(member), std::ios::app)
          << "\n[udp_feed]\naddress = \"239.1.2.3:9301\"\ninterface = \"" << MemberHost(member)
          << "\"\n";
    }
    StartCluster();
    AwaitCompleteLogs();
  }

  [[nodiscard]] std::unique_ptr<SbeClient> SessionWith(int member) const {
    return SbeClient::ConnectAs(cluster().sbe_address(member), keys().admin).value();
  }

  // Applies the packet to its feed's book, after the packets that are missing before it.
  void OnPacket(const ReceivedPacket& packet) {
    if (!feeds_.contains(packet.feed_id)) {
      feeds_.emplace(packet.feed_id, Feed{.book = PacketBook(kSymbol, *SessionWith(packet.member)),
                                          .next_number = packet.number});
    }
    Feed& feed = feeds_.at(packet.feed_id);
    while (!feed.has_ended && feed.next_number < packet.number) {
      const auto count = static_cast<std::uint32_t>(packet.number - feed.next_number);
      const ResentPackets resent =
          RequestPackets(*SessionWith(packet.member), packet.feed_id, feed.next_number, count);
      feed.has_ended = resent.feed_id != packet.feed_id;
      ASSERT_EQ(resent.packets.empty(), feed.has_ended);
      for (const ReceivedPacket& missed : resent.packets) {
        ASSERT_EQ(missed.number, feed.next_number++);
        feed.book.Apply(missed);
        ++recovered_;
      }
    }
    if (!feed.has_ended && packet.number == feed.next_number) {
      ++feed.next_number;
      feed.book.Apply(packet);
      newest_feeds_[packet.member] = std::max(newest_feeds_[packet.member], packet.feed_id);
    }
  }

  // Reads packets, of which it loses a tenth, until the three current feeds have reached the book
  // that the leader has now.
  PacketBook CatchUp(const UdpReceiver& receiver) {
    PacketBook wanted(kSymbol, *SessionWith(AwaitLeader()));
    const auto has_reached = [&](const auto& newest) {
      return feeds_.at(newest.second).book.sequence() >= wanted.sequence();
    };
    EXPECT_TRUE(Await([&] {
      for (int count = 0; count < 20 && !HasFailure(); ++count) {
        if (const ReceivedPacket packet = receiver.Receive().value(); random_() % 10 != 0) {
          OnPacket(packet);
        }
      }
      return HasFailure() ||
             (newest_feeds_.size() == kNodes && std::ranges::all_of(newest_feeds_, has_reached));
    }));
    return wanted;
  }

  std::mt19937 random_{1};  // NOLINT: the losses are meant to repeat
  std::map<std::uint64_t, Feed> feeds_;
  std::map<std::int32_t, std::uint64_t> newest_feeds_;  // by member
  int recovered_ = 0;
};

TEST_F(MulticastTest, EachFeedGivesTheBookDespiteLossAndAFailover) {
  const UdpReceiver receiver("239.1.2.3", 9'301, "10.0.0.254");
  StartTraders(25);
  AwaitAcknowledged(100);
  CatchUp(receiver);
  KillAndRestartLeader();
  for (int member = 0; member < kNodes; ++member) {
    ASSERT_TRUE(cluster().AwaitReady(member).ok());
  }
  AwaitAcknowledged(100);
  CatchUp(receiver);
  AwaitAcknowledged(100);
  StopAndCompare();
  const PacketBook last = CatchUp(receiver);
  EXPECT_EQ(feeds_.size(), kNodes + 1U) << "the restarted node begins a new feed";
  EXPECT_GT(recovered_, 0);
  for (const auto& [member, feed_id] : newest_feeds_) {
    EXPECT_EQ(feeds_.at(feed_id).book.sequence(), last.sequence()) << "member " << member;
    EXPECT_EQ(feeds_.at(feed_id).book.Orders(), last.Orders()) << "member " << member;
  }
}

}  // namespace
}  // namespace lockstep::testing_system
