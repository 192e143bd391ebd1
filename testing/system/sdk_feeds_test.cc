// The SDK's order book and status through migrations, over TCP and over a UDP network that loses
// packets.

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <poll.h>
#include <sys/socket.h>

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <map>
#include <mutex>
#include <span>
#include <stop_token>
#include <string>
#include <thread>
#include <vector>

#include "client/wire.h"
#include "lockstep/client.h"
#include "lockstep_sbe/StatusUpdate.h"
#include "net/client/datagram_receiver.h"
#include "net/client/datagram_sender.h"
#include "testing/launch/local_port.h"
#include "testing/support/sdk_watcher.h"
#include "testing/support/udp_receiver.h"
#include "testing/system/clusters_fixture.h"

namespace lockstep::testing_system {
namespace {

class SdkFeedsTest : public ClustersTest {
 protected:
  SdkFeedsTest() {
    more_settings_ = fmt::format("[udp_feed]\naddress = \"127.0.0.1:{}\"\n", ports_[0]);
  }

  // Passes the nodes' packets on to the client, except for every fifth.
  void Relay(const std::stop_token& stop) {
    const auto from = OpenDatagramReceiver("127.0.0.1", ports_[0], "").value();
    const auto to = DatagramSender::Open({.address = client_address_}).value();
    std::array<std::byte, 2'048> buffer{};
    while (!stop.stop_requested()) {
      pollfd readable{.fd = from.get(), .events = POLLIN, .revents = 0};
      poll(&readable, 1, 20);
      if (const ssize_t size = recv(from.get(), buffer.data(), buffer.size(), 0); size > 0) {
        const auto datagram = std::span(buffer).first(static_cast<std::size_t>(size));
        const ReceivedPacket packet = ParseValidPacket(datagram);
        RecordMigrations(packet);
        if (packet.number % 5 != 0 && !is_cut_) {
          EXPECT_EQ(to.Send(datagram), 0);
        }
      }
    }
  }

  void RecordMigrations(const ReceivedPacket& packet) {
    const std::lock_guard lock(mutex_);
    for (const auto& message : packet.messages) {
      if (auto update = As<sbe::StatusUpdate, 1>(message); update && update->migration() != 0) {
        news_[packet.feed_id] += fmt::format("{}({}) ", sbe::SymbolRole::c_str(update->role()),
                                             update->getClusterAsString());
      }
    }
  }

  // The news of A's feed, and then of B's.
  [[nodiscard]] std::string News() {
    const std::lock_guard lock(mutex_);
    std::string all;
    for (const auto& [feed, text] : news_) {
      all += text + "| ";
    }
    return all;
  }

  const std::vector<std::uint16_t> ports_ = ChooseLocalPorts(2).value();
  const std::string client_address_ = fmt::format("127.0.0.1:{}", ports_[1]);
  std::atomic<bool> is_cut_ = false;
  std::mutex mutex_;
  std::map<std::uint64_t, std::string> news_;
  std::jthread relay_{[this](const std::stop_token& stop) { Relay(stop); }};
};

TEST_F(SdkFeedsTest, ABookAndAStatusFollowMigrationsAndLostPackets) {
  sdk::ClientOptions options;
  options.coordinator = "http://" + coordinators_.address();
  SdkWatcher tcp(options, keys_.maker);
  options.coordinator.clear();
  options.nodes = {{.sbe = Binary(0), .rest = Http(0)}};
  options.udp_feeds = {{.address = client_address_}};
  SdkWatcher udp(options, keys_.maker);
  for (const char* target : {"B", "A"}) {
    ASSERT_TRUE(udp.TradeUntil(&sdk::ClientStatistics::udp_updates));
    ASSERT_TRUE(udp.TradeUntil(&sdk::ClientStatistics::udp_packets_resent));
    ASSERT_TRUE(udp.AwaitBook() && tcp.AwaitBook());
    coordinators_.Administer({"symbol", "move", "BTCUSDT", "--to", target});
  }
  EXPECT_TRUE(SdkWatcher::Await([&] {
    return News() == "FROZEN(B) AWAY(B) OPEN() | OPEN() FROZEN(A) AWAY(A) | ";
  })) << News();

  ASSERT_TRUE(udp.TradeUntil(&sdk::ClientStatistics::udp_updates));
  coordinators_.Administer({"symbol", "status", "BTCUSDT", "HALT"});
  ASSERT_TRUE(udp.AwaitStatus(sdk::MarketStatus::kHalt) &&
              tcp.AwaitStatus(sdk::MarketStatus::kHalt));
  coordinators_.Administer({"symbol", "status", "BTCUSDT", "TRADING"});
  is_cut_ = true;
  udp.Trade();
  ASSERT_TRUE(udp.AwaitBook()) << "over TCP";
  is_cut_ = false;
  ASSERT_TRUE(udp.TradeUntil(&sdk::ClientStatistics::udp_updates));
  ASSERT_TRUE(udp.AwaitBook() && tcp.AwaitBook());

  options.api_key = options.api_secret = "unused";
  std::string error;
  EXPECT_EQ(sdk::Client::Open(options, error), nullptr) << "the UDP port is taken";
  EXPECT_THAT(error, ::testing::StartsWith("udp_feeds: "));
}

}  // namespace
}  // namespace lockstep::testing_system
