// A perpetual contract on three nodes. LOCKSTEP_CONTRACT_ACCOUNTS sets the size of the crowd; if it
// is set, the price series also run at full length.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <chrono>
#include <cmath>
#include <cstdlib>
#include <mutex>
#include <random>
#include <string>
#include <thread>
#include <vector>

#include "base/time_units.h"
#include "lockstep/client.h"
#include "testing/support/http_get.h"
#include "testing/support/january_prices.h"
#include "testing/support/public_trades.h"
#include "testing/three_nodes/contract_fixture.h"

namespace lockstep::testing_system {
namespace {

using namespace std::chrono_literals;

const char* CrowdSetting() { return std::getenv("LOCKSTEP_CONTRACT_ACCOUNTS"); }
std::size_t CrowdSize() { return CrowdSetting() == nullptr ? 2'000 : std::stoul(CrowdSetting()); }

TEST_F(ContractTest, JanuaryReplayIsIdenticalOnAllNodesDespiteLeaderKills) {
  const std::vector<std::int64_t> prices = testing::JanuaryPrices();
  if (prices.empty()) {
    GTEST_SKIP() << "../shared/data/klines does not exist";
  }
  std::mt19937_64 random(2'022);
  std::vector<CrowdMember> crowd(CrowdSize());
  for (CrowdMember& member : crowd) {
    member.leverage = std::uniform_int_distribution<std::int64_t>(2, 100)(random);
    member.is_isolated = random() % 2 == 0;
    const std::int64_t max_lots = 480 * member.leverage * 1'000 / prices.front();
    member.lots = std::uniform_int_distribution<std::int64_t>(1, max_lots)(random) *
                  (random() % 2 == 0 ? 1 : -1);
  }
  Start(crowd, prices.front());
  if (IsSkipped() || HasFatalFailure()) {
    return;
  }
  // Each second replays one minute. The book is empty one hour in four. Most liquidations come
  // early.
  const std::size_t stride = CrowdSetting() == nullptr ? 30 : 1;
  const std::vector<std::size_t> kills =
      stride == 1 ? std::vector<std::size_t>{900,    1'500,  3'000,  7'200,  8'400,
                                             14'400, 30'600, 31'200, 35'100, 40'200}
                  : std::vector<std::size_t>{1'500, 8'400};
  // A node counts only what happens while it is up. Two nodes stay up from one kill to the next.
  const std::array names = {"lockstep_liquidations_total", "lockstep_holdings_taken_over_total",
                            "lockstep_holdings_deleveraged_total"};
  std::array<double, names.size()> counts{};
  int watched = 0;
  const auto count = [&](double sign) {
    for (std::size_t i = 0; i < names.size(); ++i) {
      counts[i] += sign * MetricOf(watched, names[i]).value_or(0);
    }
  };
  const std::int64_t begin_ns = log_ns();
  count(-1);
  for (std::size_t minute = 0; minute < prices.size(); minute += stride) {
    MoveMarket(prices[minute], minute / 60 % 4 != 3);
    Skip(1);
    if (std::ranges::binary_search(kills, minute)) {
      count(1);
      KillLeader();
      watched = cluster().IsRunning(0) ? 0 : 1;
      count(-1);
    }
    ASSERT_FALSE(HasFailure()) << "minute " << minute << "\n" << cluster().Tail();
  }
  count(1);
  RestartKilled();
  ExpectEqualDigests();
  const auto seconds = static_cast<std::size_t>((log_ns() - begin_ns) / kNsPerSecond);
  EXPECT_GE(seconds, prices.size() / stride);
  fmt::print("{} seconds, {} leaders killed: {} liquidations, {} takeovers, {} deleveragings\n",
             seconds, kills.size(), counts[0], counts[1], counts[2]);
  EXPECT_GT(std::ranges::min(counts), 0);
  const double fund = MetricOf(watched, "lockstep_lowest_fund_equity").value_or(-1);
  fmt::print("the fund ends with {:.2f} USDT\n", fund);
  EXPECT_GE(fund, 0);
}

// Places a non-marketable order every 5 ms, on a fixed schedule that late responses do not shift.
class Bystander {
 public:
  explicit Bystander(sdk::Client& client) : thread_([this, &client] { Run(client); }) {}
  ~Bystander() { Stop(); }
  Bystander(const Bystander&) = delete;
  Bystander& operator=(const Bystander&) = delete;

  // Returns each order's latency from its scheduled time, sorted.
  std::vector<std::chrono::nanoseconds> Stop() {
    stopping_ = true;
    if (thread_.joinable()) {
      thread_.join();
    }
    std::ranges::sort(waits_);
    return waits_;
  }

 private:
  void Run(sdk::Client& client) {
    for (auto due = std::chrono::steady_clock::now(); !stopping_; due += 5ms) {
      std::this_thread::sleep_until(due);
      const sdk::OrderAnswer response =
          client.PlaceOrder({.symbol = kContractName,
                             .time_in_force = sdk::TimeInForce::kImmediateOrCancel,
                             .price = "1000",
                             .quantity = "0.01"});
      EXPECT_TRUE(response.ok()) << response.reason;
      waits_.push_back(std::chrono::steady_clock::now() - due);
    }
  }

  std::atomic<bool> stopping_ = false;
  std::vector<std::chrono::nanoseconds> waits_;
  std::thread thread_;
};

TEST_F(ContractTest, OthersAreServedWhileACrashLiquidatesHalfOfAllAccounts) {
  constexpr std::int64_t kBefore = 60'000;
  std::vector<CrowdMember> crowd(CrowdSize());
  for (std::size_t i = 0; i < crowd.size(); ++i) {
    // The long positions are 4 to 48 times the account's balance.
    const auto lots = static_cast<std::int64_t>(34 + i / 2 % 367);
    crowd[i] = {.leverage = 50, .is_isolated = false, .lots = i % 2 == 0 ? lots : -lots};
  }
  Start(crowd, kBefore);
  if (IsSkipped() || HasFatalFailure()) {
    return;
  }
  const auto other = Connect(keys().taker);
  ASSERT_TRUE(other && other->MoveToFuturesWallet("1000").ok());
  const auto maker = Connect(keys().maker);
  ASSERT_TRUE(maker);
  Bystander bystander(*other);
  const std::int64_t steps = CrowdSetting() == nullptr ? 30 : 600;
  auto due = std::chrono::steady_clock::now();
  for (std::int64_t step = 1; step <= steps + 20; ++step) {
    MoveMarket(kBefore - kBefore * 3 / 10 * std::min(step, steps) / steps, true);
    std::this_thread::sleep_until(due += 100ms);
  }
  const std::vector<std::chrono::nanoseconds> waits = bystander.Stop();
  const auto ms = [&](std::size_t percent) {
    return std::chrono::duration<double, std::milli>(waits.at((waits.size() - 1) * percent / 100))
        .count();
  };
  fmt::print("{} orders of another client: median {:.1f} ms, 99 % {:.1f} ms, longest {:.1f} ms\n",
             waits.size(), ms(50), ms(99), ms(100));
  // When the crowd's long positions are gone, only the maker and the insurance fund are long. The
  // fund keeps what it could sell only at a loss.
  std::int64_t sold = 0;
  for (const CrowdMember& member : crowd) {
    sold += std::max<std::int64_t>(0, -member.lots);
  }
  std::string open_interest;
  double fund_position = 0;
  const auto is_crowd_liquidated = [&] {
    const HttpResponse response =
        HttpGet(cluster().http_address(0), "/fapi/v1/openInterest?symbol=BTCUSDT");
    open_interest = Between(response.body, R"("openInterest":")", "\"");
    const double all = std::strtod(open_interest.c_str(), nullptr);
    fund_position = all * MetricOf(0, "lockstep_fund_position_ratio").value_or(0);
    const sdk::HoldingsAnswer held = maker->Holdings();
    return held.holdings.size() == 1 &&
           std::abs(all - fund_position - std::stod(held.holdings[0].quantity.ToString())) < 0.0005;
  };
  EXPECT_TRUE(AwaitAt(kBefore * 7 / 10, true, is_crowd_liquidated)) << open_interest;
  // On a busy machine, the maker's bid can fall more than 1 % below the mark price before the fund
  // has sold. Auto-deleveraging then reduces the short positions, as the rules require.
  const double deleveragings = MetricOf(0, "lockstep_holdings_deleveraged_total").value_or(0);
  fmt::print("{} deleveragings; the fund holds {:.3f} BTC\n", deleveragings, fund_position);
  EXPECT_EQ(sdk::Decimal(open_interest) == sdk::Decimal(sold, 3), deleveragings == 0)
      << open_interest;
  ExpectEqualDigests();
}

class PositionEvents {
 public:
  void Add(const sdk::HoldingEvent& event) {
    const std::lock_guard lock(mutex_);
    events_.push_back(event);
  }
  [[nodiscard]] std::vector<sdk::HoldingEvent> Of(sdk::HoldingEventType type) {
    const std::lock_guard lock(mutex_);
    std::vector<sdk::HoldingEvent> found = events_;
    std::erase_if(found, [type](const sdk::HoldingEvent& event) { return event.type != type; });
    return found;
  }

 private:
  std::mutex mutex_;
  std::vector<sdk::HoldingEvent> events_;
};

TEST_F(ContractTest, SdkFollowsAPositionFromOpeningToLiquidation) {
  using Type = sdk::HoldingEventType;
  Start({}, 60'000);
  if (IsSkipped() || HasFatalFailure()) {
    return;
  }
  PositionEvents events;
  sdk::ClientOptions options;
  options.on_holding = [&](const sdk::HoldingEvent& event) { events.Add(event); };
  const auto client = Connect(keys().taker, std::move(options));
  ASSERT_TRUE(client);
  EXPECT_TRUE(client->MoveToFuturesWallet("1000").ok());
  EXPECT_EQ(client->MoveToFuturesWallet("-1000.01").reason, "INSUFFICIENT_BALANCE");
  EXPECT_EQ(client->MoveToFuturesWallet("0.000000001").outcome, sdk::Outcome::kInvalid);
  EXPECT_EQ(client->SetLeverage(kContractName, 101).reason, "INVALID_LEVERAGE");
  EXPECT_TRUE(client->SetLeverage(kContractName, 10).ok());
  EXPECT_TRUE(client->SetMarginType(kContractName, sdk::MarginType::kIsolated).ok());
  EXPECT_TRUE(client->SetPositionMode(sdk::PositionMode::kHedge).ok());
  sdk::NewOrder order{.symbol = kContractName, .type = sdk::OrderType::kMarket, .quantity = "0.1"};
  EXPECT_EQ(client->PlaceOrder(order).reason, "WRONG_HOLDING_SIDE");
  order.holding_side = sdk::HoldingSide::kLong;
  EXPECT_EQ(client->PlaceOrder(order).status, sdk::OrderStatus::kFilled);
  order.symbol = "BTCUSDT";
  EXPECT_EQ(client->PlaceOrder(order).outcome, sdk::Outcome::kInvalid);
  const sdk::OrderAnswer stop = client->PlaceOrder({.symbol = kContractName,
                                                    .side = sdk::Side::kSell,
                                                    .type = sdk::OrderType::kTakeProfit,
                                                    .trigger = "70000",
                                                    .holding_side = sdk::HoldingSide::kLong,
                                                    .trigger_on_mark = true,
                                                    .closes_holding = true});
  EXPECT_TRUE(stop.ok()) << stop.reason;
  KillLeader();
  EXPECT_TRUE(client->MoveMargin(kContractName, sdk::HoldingSide::kLong, "2.99005").ok());
  const sdk::HoldingsAnswer held = client->Holdings();
  ASSERT_EQ(held.holdings.size(), 2U) << held.reason;
  EXPECT_EQ(held.position_mode, sdk::PositionMode::kHedge);
  EXPECT_EQ(held.holdings[0].quantity, "0.1");
  EXPECT_EQ(held.holdings[0].average_price, "60001");
  EXPECT_EQ(held.holdings[0].isolated_margin, "600");  // a tenth of 6,000.1, less the fee
  EXPECT_EQ(held.holdings[0].liquidation_price, "54272.36180904");
  EXPECT_EQ(held.wallet, "396.99995");

  sdk::NewOrder dated{.symbol = kContractName,
                      .side = sdk::Side::kSell,
                      .time_in_force = sdk::TimeInForce::kGoodTillDate,
                      .price = "61000",
                      .quantity = "0.001",
                      .holding_side = sdk::HoldingSide::kLong};
  EXPECT_EQ(client->PlaceOrder(dated).outcome, sdk::Outcome::kInvalid);
  dated.expire_time =
      std::chrono::sys_seconds(std::chrono::seconds(log_ns() / kNsPerSecond) + 5min);
  const sdk::OrderAnswer resting = client->PlaceOrder(dated);
  EXPECT_EQ(resting.status, sdk::OrderStatus::kNew) << resting.reason;

  // The engine takes a premium sample every 5 s, and a funding needs half an hour of them. That takes
  // up to 90 minutes of the cluster's time, depending on the time of day.
  for (int seconds = 0; events.Of(Type::kFunding).empty(); seconds += 5) {
    ASSERT_LT(seconds, 4 * 3'600);
    Skip(5);
    ASSERT_NO_FATAL_FAILURE(MoveMarket(60'000, true));
  }
  EXPECT_EQ(events.Of(Type::kFunding)[0].funding, "-0.075");  // an eighth of 0.01 %
  EXPECT_EQ(client->OpenOrders(kContractName).orders.size(), 1U) << "the dated order has expired";
  ASSERT_TRUE(AwaitAt(54'300, true, [&] { return !events.Of(Type::kMarginCall).empty(); }));
  ASSERT_TRUE(AwaitAt(54'250, true, [&] { return !events.Of(Type::kLiquidationFee).empty(); }));
  EXPECT_EQ(events.Of(Type::kLiquidationFee)[0].quantity, "0");
  EXPECT_EQ(events.Of(Type::kTrade).size(), 2U)
      << "each trade must arrive once, although several nodes send it";
  EXPECT_TRUE(client->OpenOrders(kContractName).orders.empty());
}

}  // namespace
}  // namespace lockstep::testing_system
