// The UDP feed of a standalone exchange, sent to one receiver. testing/faults has multicast.

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <cstdint>
#include <ctime>
#include <filesystem>
#include <fstream>
#include <memory>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "client/command_builder.h"
#include "client/credentials.h"
#include "client/wire.h"
#include "lockstep/client.h"
#include "lockstep_sbe/MarkPriceUpdate.h"
#include "lockstep_sbe/Side.h"
#include "testing/support/sdk_watcher.h"
#include "testing/support/udp_receiver.h"
#include "testing/system/system_fixture.h"

namespace lockstep::testing_system {
namespace {

const NewOrderFields kBid{
    .symbol = 1, .side = sbe::Side::BUY, .price_ticks = 5'000'000, .quantity_lots = 1'000};

class UdpFeedTest : public SystemTest {
 protected:
  [[nodiscard]] std::string Settings(const std::string& text) const {
    std::string path = directory() + "/exchange.toml";
    std::ofstream(path) << "[udp_feed]\n" << text;
    return path;
  }
  [[nodiscard]] std::string AddressSetting() const {
    return fmt::format("address = \"127.0.0.1:{}\"\n", receiver_.port());
  }
  void Start() { StartWith(AddressSetting()); }
  void StartWith(const std::string& settings) {
    exchange_ = StartExchange({"--config", Settings(settings)});
    keys_ = ReadKeysFile(exchange_->keys_path()).value();
    session_ = LogOn(*exchange_, keys_.taker).value();
  }
  [[nodiscard]] ReceivedPacket Next() const { return receiver_.Receive().value(); }

  // The exchange's CPU time for each of 500 resting orders, 10 ms apart.
  [[nodiscard]] double MicrosecondsPerOrder(int tcp_subscribers) const {
    constexpr int kOrders = 500;
    CommandBuilder commands;
    std::vector<std::unique_ptr<SbeClient>> subscribers;
    for (int i = 0; i < tcp_subscribers; ++i) {
      subscribers.push_back(LogOn(*exchange_, keys_.taker).value());
      EXPECT_TRUE(
          subscribers.back()->Send(commands.Subscribe(1, sbe::MarketDataKind::ORDERS)).ok());
    }
    const auto maker = LogOn(*exchange_, keys_.maker).value();
    const double before_us = CpuMicroseconds();
    for (int i = 0; i < kOrders; ++i) {
      EXPECT_TRUE(maker->Send(commands.NewOrder(kBid)).ok());
      std::this_thread::sleep_for(std::chrono::milliseconds(10));
      for (const auto& subscriber : subscribers) {
        while (subscriber->Receive(0)) {
        }
      }
    }
    return (CpuMicroseconds() - before_us) / kOrders;
  }
  [[nodiscard]] double CpuMicroseconds() const {
    clockid_t clock = 0;
    timespec used{};
    EXPECT_TRUE(clock_getcpuclockid(exchange_->pid(), &clock) == 0 &&
                clock_gettime(clock, &used) == 0);
    return static_cast<double>(used.tv_sec) * 1e6 + static_cast<double>(used.tv_nsec) / 1e3;
  }

  const UdpReceiver receiver_;
  std::unique_ptr<LocalExchange> exchange_;
  KeysFile keys_;
  std::unique_ptr<SbeClient> session_;
};

TEST_F(UdpFeedTest, ABookFollowsAnOrderAndAHalt) {
  Start();
  PacketBook book(1, *session_);
  const auto maker = LogOn(*exchange_, keys_.maker).value();
  CommandBuilder commands;
  ASSERT_TRUE(maker->Send(commands.NewOrder(kBid)).ok() && maker->Receive(10'000));
  const std::uint64_t before_halt = book.sequence() + 1;
  ASSERT_EQ(RunLockstep({"admin", "--http", exchange_->http_address(), "--keys",
                         exchange_->keys_path(), "symbol", "status", "BTCUSDT", "HALT"})
                .exit_code,
            0);
  for (int packets = 0; book.sequence() <= before_halt; ++packets) {
    ASSERT_LT(packets, 600) << "only heartbeats arrive";
    book.Apply(Next());
  }
  ASSERT_EQ(book.Orders().size(), 1U);
  EXPECT_EQ(book.Orders()[0].price_ticks, kBid.price_ticks);
  EXPECT_THAT(HttpGet(exchange_->http_address(), "/metrics").body,
              ::testing::HasSubstr("\nlockstep_udp_feed_send_failures_total 0\n"));
}

TEST_F(UdpFeedTest, ThePacketsAndTheSdkHaveTheSameMarkPrice) {
  Start();
  const auto admin = [&](std::vector<std::string> words) {
    words.insert(words.begin(),
                 {"admin", "--http", exchange_->http_address(), "--keys", exchange_->keys_path()});
    const Finished finished = RunLockstep(words);
    EXPECT_EQ(finished.exit_code, 0) << finished.output;
  };
  admin({"symbol", "create", "BTCUSDT.P", "--base", "BTC", "--quote", "USDT", "--price-scale", "2",
         "--quantity-scale", "3"});
  admin({"contract", "set", "BTCUSDT.P", "--feeds", "901,902,903", "--fund", "2000", "--mark",
         "60000", "--tiers", "0:50:0.01"});
  std::atomic<std::int64_t> funding_ns = 0;
  std::atomic<int> updates = 0;
  const auto on_mark = [&](const sdk::MarkPriceChange& change) {
    EXPECT_EQ(change.mark_price, sdk::Decimal("60000"));
    EXPECT_TRUE(change.is_stale && change.index_price.IsZero());
    funding_ns = change.next_funding_ns;
    ++updates;
  };
  sdk::ClientOptions options;
  options.nodes = {{.sbe = exchange_->sbe_address(), .rest = {}}};
  SdkWatcher watcher(options, keys_.maker);
  EXPECT_EQ(watcher.client().SubscribeMarkPrice("BTCUSDT", on_mark), 0U);
  EXPECT_NE(watcher.client().SubscribeMarkPrice("BTCUSDT.P", on_mark), 0U);
  ASSERT_TRUE(SdkWatcher::Await([&] { return updates >= 2; }));
  EXPECT_TRUE(SdkWatcher::Await([&] {
    return std::ranges::any_of(Next().messages, [&](const auto& message) {
      const auto update = As<sbe::MarkPriceUpdate>(message);
      return update && update->markPrice() == 6'000'000'000'000 &&
             update->nextFundingNs() == funding_ns;
    });
  }));
}

TEST_F(UdpFeedTest, PacketsAreResentUntilTheNodeRestarts) {
  Start();
  const ReceivedPacket first = Next();
  const ReceivedPacket second = Next();
  EXPECT_EQ(first.member, -1);
  EXPECT_THAT(RequestPackets(*session_, first.feed_id, 1, 2).packets,
              ::testing::ElementsAre(first, second));
  exchange_->Kill();
  Start();
  const ResentPackets resent = RequestPackets(*session_, first.feed_id, 1, 2);
  EXPECT_TRUE(resent.packets.empty());
  EXPECT_GT(resent.feed_id, first.feed_id);
}

TEST_F(UdpFeedTest, ResendRequestsAreLimited) {
  Start();
  const std::uint64_t feed_id = Next().feed_id;
  int accepted = 0;
  std::string refusal;
  while (accepted < 100'000 &&
         (refusal = RequestPackets(*session_, feed_id, 1, 1).refusal).empty()) {
    ++accepted;
  }
  EXPECT_GE(accepted, 100);
  EXPECT_THAT(refusal, ::testing::StartsWith("TOO_MANY_REQUESTS"));
}

TEST_F(UdpFeedTest, ANodeWithoutAFeedSaysSo) {
  StartWith("");
  EXPECT_EQ(RequestPackets(*session_, 1, 1, 1).refusal,
            "UNKNOWN_TEMPLATE: this node has no UDP feed");
}

TEST_F(UdpFeedTest, UnusableSettingsAreRefused) {
  for (const auto& [settings, cause] :
       {std::pair("ttl = 2", "needs an address"), std::pair("address = \"127.0.0.1\"", "port"),
        std::pair("address = \"localhost:9301\"", "not a numeric IPv4 address"),
        std::pair("address = \"127.0.0.1:9301\"\ninterface = \"lo\"", "not a numeric IPv4 address"),
        std::pair("address = \"127.0.0.1:9301\"\ninterface = \"192.0.2.1\"", "192.0.2.1: bind")}) {
    const Finished refused = RunLockstep({"exchange", "--data", data(), "--listen", "127.0.0.1:0",
                                          "--sbe", "127.0.0.1:0", "--config", Settings(settings)});
    EXPECT_NE(refused.exit_code, 0) << settings;
    EXPECT_THAT(refused.output,
                ::testing::AllOf(::testing::HasSubstr("[udp_feed]"), ::testing::HasSubstr(cause)));
  }
  EXPECT_FALSE(std::filesystem::exists(data()));
}

// A measurement for docs/reference/benchmarks.md.
TEST_F(UdpFeedTest, DISABLED_CostBesideTcp) {
  for (const auto& [has_feed, tcp_subscribers] :
       {std::pair(false, 0), std::pair(true, 0), std::pair(false, 250)}) {
    StartWith((has_feed ? AddressSetting() : "") + "[journal]\nsync = \"none\"\n");
    std::this_thread::sleep_for(std::chrono::seconds(10));  // until it has pre-faulted its memory
    fmt::print("UDP feed {}, {} TCP subscribers: {:.0f} µs\n", has_feed ? "on" : "off",
               tcp_subscribers, MicrosecondsPerOrder(tcp_subscribers));
    exchange_->Kill();
    std::filesystem::remove_all(data());
  }
}

}  // namespace
}  // namespace lockstep::testing_system
