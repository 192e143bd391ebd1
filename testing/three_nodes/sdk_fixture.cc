#include "testing/three_nodes/sdk_fixture.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <utility>

#include "base/status.h"
#include "base/time_units.h"
#include "client/credentials.h"
#include "lockstep/client.h"
#include "testing/launch/local_cluster.h"
#include "testing/support/account_factory.h"
#include "testing/support/order_load.h"

namespace lockstep::testing_system {
namespace {

// The clients' request deadline. Only a total stall exceeds it; on a busy machine, one election can
// follow another. `lockstep bench failover` measures the pause.
constexpr std::chrono::milliseconds kMaxPause(20'000);

}  // namespace

void ClusterSdkTest::StartWithAccounts(LocalClusterOptions options) {
  MakeCluster(std::move(options));
  const std::string key_directory =
      std::filesystem::path(cluster().keys_path()).parent_path().string();
  auto keys_of_accounts = AccountFactory::CreateKeys(key_directory, kAccounts);
  ASSERT_TRUE(keys_of_accounts) << keys_of_accounts.error().message();
  accounts_ = std::move(*keys_of_accounts);
  StartCluster();
  const Status funded = AccountFactory::Fund(cluster().sbe_addresses(), keys().admin, kAccounts,
                                             {"BTCUSDT", "ETHUSDT"});
  ASSERT_TRUE(funded.ok()) << funded.message();
}

int ClusterSdkTest::Rounds() {
  const char* set = std::getenv("LOCKSTEP_CLUSTER_ROUNDS");
  return set != nullptr ? std::stoi(set) : 2;
}

sdk::ClientOptions ClusterSdkTest::OptionsOf(const Credentials& key) const {
  sdk::ClientOptions options;
  for (int member = 0; member < kNodes; ++member) {
    options.nodes.push_back(
        {.sbe = cluster().sbe_address(member), .rest = cluster().http_address(member)});
  }
  options.transport = transport_;
  options.api_key = key.api_key;
  options.api_secret = key.api_secret;
  return options;
}

void ClusterSdkTest::StartLoad(double requests_per_second) {
  OrderLoadOptions options;
  for (const Credentials& key : accounts_) {
    options.accounts.push_back(OptionsOf(key));
    options.accounts.back().deadline = kMaxPause;
  }
  options.symbols = {"BTCUSDT", "ETHUSDT"};
  options.requests_per_second = requests_per_second;
  std::string error;
  load_ = OrderLoad::Start(std::move(options), error);
  ASSERT_NE(load_, nullptr) << error;
  AwaitResponses(500);
}

void ClusterSdkTest::AwaitResponses(std::uint64_t more) {
  const std::uint64_t wanted = load_->answered() + more;
  ASSERT_TRUE(Await([&] { return load_->answered() >= wanted; })) << cluster().Tail();
}

void ClusterSdkTest::RecordPause(const std::string& why) {
  const std::int64_t pause_ns = load_->TakeLongestWaitNs();
  pauses_ns_.Record(pause_ns);
  fmt::print("{}: longest wait {:.0f} ms\n", why, static_cast<double>(pause_ns) / kNsPerMs);
}

void ClusterSdkTest::KillLeader() {
  const int leader = AwaitLeader();
  static_cast<void>(load_->TakeLongestWaitNs());
  cluster().Kill(leader);
  AwaitLeader(leader);
  AwaitResponses(500);
  RecordPause("leader killed");
  const Status started = cluster().Start(leader);
  ASSERT_TRUE(started.ok()) << started.message();
  AwaitCaughtUp(leader);
}

void ClusterSdkTest::StepDown() {
  AwaitLeader();
  static_cast<void>(load_->TakeLongestWaitNs());
  AwaitLeader(LetLeaderStepDown(0));
  AwaitResponses(500);
  RecordPause("leader stepped down");
}

void ClusterSdkTest::StopAndCheck() {
  load_->Stop();
  const OrderLoadReport report = load_->Report();
  fmt::print("{}\npauses of {}: p50 {:.0f} p90 {:.0f} max {:.0f} ms\n", report.ToText(),
             pauses_ns_.count(), static_cast<double>(pauses_ns_.Percentile(50)) / kNsPerMs,
             static_cast<double>(pauses_ns_.Percentile(90)) / kNsPerMs,
             static_cast<double>(pauses_ns_.Max()) / kNsPerMs);
  EXPECT_EQ(report.requests, report.responses);
  // There was a new leader before each deadline, so every request must have a definite result.
  EXPECT_EQ(report.unknown, 0U);
  EXPECT_EQ(report.not_executed, 0U);
  EXPECT_LT(pauses_ns_.Max(), kMaxPause.count() * kNsPerMs);
  EXPECT_EQ(load_->Check(), "");
  EXPECT_GT(report.trades, 0U);
}

}  // namespace lockstep::testing_system
