// The SDK under load on a real cluster while leaders are killed and step down. Many accounts trade,
// and at the end no acknowledged request may be lost or executed twice.

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <atomic>
#include <cstdint>
#include <string>

#include "lockstep/client.h"
#include "lockstep/market_data.h"
#include "testing/three_nodes/sdk_fixture.h"

namespace lockstep::testing_system {
namespace {

// Checks that each trade of a symbol arrives exactly once, even if the node that sends them fails.
class TradeWatch {
 public:
  void OnTrade(const sdk::Trade& trade) {
    const std::uint64_t last = last_.exchange(trade.trade_id);
    faults_ += trade.missed_before != 0 || (last != 0 && trade.trade_id != last + 1) ? 1 : 0;
    ++count_;
  }
  [[nodiscard]] int faults() const { return faults_; }
  [[nodiscard]] std::uint64_t count() const { return count_; }

 private:
  std::atomic<std::uint64_t> last_{0};
  std::atomic<std::uint64_t> count_{0};
  std::atomic<int> faults_{0};
};

TEST_F(ClusterSdkTest, LeadersKilledAndSteppingDownUnderLoad) {
  TradeWatch watch;
  std::string error;
  const auto watcher = sdk::Client::Open(OptionsOf(keys().taker), error);
  ASSERT_NE(watcher, nullptr) << error;
  ASSERT_NE(
      watcher->SubscribeTrades("BTCUSDT", [&](const sdk::Trade& trade) { watch.OnTrade(trade); }),
      0U);
  StartLoad(400);
  const int rounds = Rounds();
  for (int round = 0; round < rounds; ++round) {
    SCOPED_TRACE("round " + std::to_string(round));
    KillLeader();
    ASSERT_FALSE(HasFatalFailure());
  }
  StepDown();
  StopAndCheck();
  const sdk::ClientStatistics statistics = watcher->Statistics();
  EXPECT_EQ(watch.faults(), 0);
  EXPECT_GT(watch.count(), 0U);
  fmt::print("{} trades seen, {} of them fetched after a node was lost\n", watch.count(),
             statistics.trades_fetched);
}

// The same must hold where a firewall admits only HTTP.
TEST_F(ClusterSdkTest, LeaderKilledWhileClientsTradeOverWebSockets) {
  transport_ = sdk::Transport::kWebSocket;
  StartLoad(400);
  KillLeader();
  ASSERT_FALSE(HasFatalFailure());
  StopAndCheck();
}

}  // namespace
}  // namespace lockstep::testing_system
