// A symbol with many open orders migrates back and forth between two three-node clusters, while
// clients trade it and processes are killed.
//
// LOCKSTEP_MARKET_MOVES sets the number of migrations, and LOCKSTEP_OPEN_ORDERS the book size.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <memory>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "base/time_units.h"
#include "client/credentials.h"
#include "lockstep/client.h"
#include "testing/launch/local_cluster.h"
#include "testing/support/account_factory.h"
#include "testing/support/coordinators.h"
#include "testing/support/http_get.h"
#include "testing/support/order_load.h"
#include "testing/support/run_lockstep.h"
#include "testing/support/stream_checker.h"
#include "testing/support/temporary_directory.h"
#include "testing/three_nodes/edge_trader.h"

namespace lockstep::testing_system {
namespace {

constexpr int kNodes = 3;
constexpr int kTraders = 3;
constexpr int kAccounts = kTraders + 2;  // one holds the open orders, one trades via the edge
constexpr std::array<const char*, 2> kNames = {"A", "B"};
constexpr std::array<const char*, 2> kSymbols = {"BTCUSDT", "ETHUSDT"};

int NumberFrom(const char* variable, int fallback) {
  const char* const text = std::getenv(variable);
  return text == nullptr ? fallback : std::stoi(text);
}

class MarketMigrationTest : public ::testing::Test {
 protected:
  void SetUp() override {
    const std::string keys = directory_.path() + "/keys";
    auto accounts = AccountFactory::CreateKeys(keys, kAccounts);
    ASSERT_TRUE(accounts) << accounts.error().message();
    accounts_ = std::move(*accounts);
    for (const std::size_t which : {0U, 1U}) {
      ASSERT_NO_FATAL_FAILURE(StartCluster(which));
    }
    coordinators_.Start();
    for (const std::size_t which : {0U, 1U}) {
      std::vector<std::string> action = {"cluster", "set", kNames[which]};
      for (int member = 0; member < kNodes; ++member) {
        action.push_back(cluster(which).http_address(member) + "/" +
                         cluster(which).sbe_address(member));
      }
      coordinators_.Administer(action);
      coordinators_.Administer({"symbol", "place", kSymbols[which], "--id",
                                std::to_string(which + 1), "--cluster", kNames[which]});
    }
    FundTraders();
  }

  void StartCluster(std::size_t which) {
    const std::string directory = directory_.path() + "/" + kNames[which];
    std::filesystem::create_directory(directory);
    // An operator's key is valid on all clusters.
    std::filesystem::create_directory_symlink(directory_.path() + "/keys", directory + "/keys");
    auto created = LocalCluster::Make(
        {.executable = Executable(),
         .directory = directory,
         .more_settings = fmt::format("[coordinator]\nservice = \"{}\"\ncluster = \"{}\"\n",
                                      coordinators_.AddressList(), kNames[which]),
         .command = {"node", "--dev", "--dev-symbols", kSymbols[which]}});
    ASSERT_TRUE(created) << created.error().message();
    clusters_[which] = std::move(*created);
    const Status started = cluster(which).StartAll();
    ASSERT_TRUE(started.ok()) << started.message();
  }

  void FundTraders() {
    const auto keys = ReadKeysFile(cluster(0).keys_path());
    ASSERT_TRUE(keys) << keys.error().message();
    for (const std::size_t which : {0U, 1U}) {
      const Status funded = AccountFactory::Fund(cluster(which).sbe_addresses(), keys->admin,
                                                 kAccounts, {kSymbols[which]});
      ASSERT_TRUE(funded.ok()) << funded.message();
    }
    for (std::uint64_t i = 0; i < kTraders; ++i) {
      const std::string account = std::to_string(AccountFactory::kFirstAccount + i);
      const int leader = cluster(1).AwaitLeader().value_or(0);
      Administer(cluster(1).http_address(leader), cluster(1).keys_path(),
                 {"deposit", account, "BTC", "1000000", "--source", "9", "--number", account});
    }
  }

  [[nodiscard]] LocalCluster& cluster(std::size_t which) const { return *clusters_[which]; }

  [[nodiscard]] sdk::ClientOptions OptionsOf(const Credentials& key) const {
    sdk::ClientOptions options;
    options.coordinator = "http://" + coordinators_.address();
    options.map_file = directory_.path() + "/map";
    options.api_key = key.api_key;
    options.api_secret = key.api_secret;
    options.deadline = std::chrono::seconds(20);
    return options;
  }

  // Places orders far below the market, at many prices. Some are amended and lose queue priority.
  void PlaceOpenOrders(int count) const {
    std::string error;
    const auto client = sdk::Client::Open(OptionsOf(accounts_[kTraders]), error);
    ASSERT_NE(client, nullptr) << error;
    constexpr int kMaxUnanswered = 500;
    std::atomic<int> answered = 0;
    std::atomic<int> refused = 0;
    const auto done = [&](const sdk::OrderAnswer& response) {
      refused += response.outcome == sdk::Outcome::kDone ? 0 : 1;
      ++answered;
    };
    int sent = 0;
    const auto await = [&](int max_in_flight) {
      while (sent - answered > max_in_flight) {
        std::this_thread::sleep_for(std::chrono::microseconds(100));
      }
    };
    for (int i = 0; i < count; ++i) {
      client->PlaceOrder({.symbol = "BTCUSDT",
                          .price = sdk::Decimal(std::to_string(100 + i % 700)),
                          .quantity = sdk::Decimal("0.1"),
                          .client_order_id = i % 3 == 0 ? "far-" + std::to_string(i) : ""},
                         done);
      ++sent;
      await(kMaxUnanswered);
    }
    for (int i = 0; i < count; i += 999) {
      client->MoveOrder("BTCUSDT", {.order_id = 0, .client_order_id = "far-" + std::to_string(i)},
                        sdk::Decimal("0"), sdk::Decimal("0.2"), done);
      ++sent;
      await(kMaxUnanswered);
    }
    await(0);
    EXPECT_EQ(refused, 0);
  }

  // The depth at prices that no trade reaches. Empty: the cluster does not trade the symbol.
  [[nodiscard]] std::string FarDepth(std::size_t which) const {
    const int leader = cluster(which).AwaitLeader().value_or(0);
    const HttpResponse depth =
        HttpGet(cluster(which).http_address(leader), "/api/v3/depth?symbol=BTCUSDT&limit=1000");
    const std::size_t begin = depth.body.find("[\"399.");
    return begin == std::string::npos
               ? std::string()
               : depth.body.substr(begin, depth.body.find("[\"100.") - begin);
  }

  // Kills a process involved in the migration to cluster `to`. Returns the process's name.
  std::string KillOne(int migration, std::size_t to, EdgeTrader& edge) {
    if (migration % 5 == 2) {
      edge.KillEdge();
      return "the edge";
    }
    if (migration % 5 == 4) {
      coordinators_.Kill();
      coordinators_.Start();
      return "the Coordinator";
    }
    const std::size_t which = migration % 2 == 0 ? to : 1 - to;
    const int leader = cluster(which).Leader().value_or(0);
    const bool is_leader = migration % 4 < 2;
    const int victim = is_leader ? leader : (leader + 1) % kNodes;
    cluster(which).Kill(victim);
    killed_ = {which, victim};
    return fmt::format("{} of cluster {}", is_leader ? "the leader" : "a follower", kNames[which]);
  }
  void StartKilled() {
    if (const auto [which, member] = std::exchange(killed_, {0, -1}); member != -1) {
      const Status started = cluster(which).Start(member);
      ASSERT_TRUE(started.ok()) << started.message();
      const Status ready = cluster(which).AwaitReady(member);
      ASSERT_TRUE(ready.ok()) << ready.message();
    }
  }

  [[nodiscard]] Finished Migrate(std::size_t to) const {
    return RunLockstep({"admin", "--http", coordinators_.address(), "--keys",
                        cluster(0).keys_path(), "symbol", "move", "BTCUSDT", "--to", kNames[to]});
  }

  const TemporaryDirectory directory_;
  Coordinators coordinators_{directory_.path(), directory_.path() + "/keys"};
  std::vector<Credentials> accounts_;
  std::unique_ptr<LocalCluster> clusters_[2];
  std::pair<std::size_t, int> killed_ = {0, -1};
};

double Median(std::vector<double> values) {
  std::ranges::sort(values);
  return values.empty() ? 0 : values[values.size() / 2];
}

TEST_F(MarketMigrationTest, OpenOrdersMigrateBackAndForthWhileProcessesDie) {
  const int migrations = NumberFrom("LOCKSTEP_MARKET_MOVES", 4);
  const int orders = NumberFrom("LOCKSTEP_OPEN_ORDERS", 3'000);
  ASSERT_NO_FATAL_FAILURE(PlaceOpenOrders(orders));
  const std::string far = FarDepth(0);
  ASSERT_FALSE(far.empty());

  OrderLoadOptions options;
  for (int i = 0; i < kTraders; ++i) {
    options.accounts.push_back(OptionsOf(accounts_[static_cast<std::size_t>(i)]));
  }
  options.symbols = {"BTCUSDT"};
  // Each migration copies all history, which the load keeps extending. On a busy machine, a high
  // rate makes each migration much longer than the one before.
  options.requests_per_second = NumberFrom("LOCKSTEP_MOVE_RATE", 40);
  std::string error;
  const auto load = OrderLoad::Start(std::move(options), error);
  ASSERT_NE(load, nullptr) << error;

  EdgeTrader edge(coordinators_.AddressList(), accounts_.back());
  const StreamChecker streams(edge.address());

  // The first half of the migrations runs without kills.
  std::array<std::vector<double>, 2> pauses_ms;
  for (int i = 0; i < 2 * migrations; ++i) {
    const std::size_t to = i % 2 == 0 ? 1 : 0;
    const bool kills = i >= migrations;
    std::this_thread::sleep_for(std::chrono::seconds(1));
    static_cast<void>(load->TakeLongestWaitNs());
    Finished migrated;
    std::thread migrator([&] { migrated = Migrate(to); });
    std::string killed = "nobody";
    if (kills) {
      std::this_thread::sleep_for(std::chrono::milliseconds(37 * i % 500));
      killed = KillOne(i, to, edge);
    }
    migrator.join();
    // The command fails if its Coordinator dies, but the migration continues: request it again.
    const Finished again = migrated.exit_code == 0 ? migrated : Migrate(to);
    EXPECT_EQ(again.exit_code, 0) << again.output;
    std::this_thread::sleep_for(std::chrono::milliseconds(300));
    const double pause_ms = static_cast<double>(load->TakeLongestWaitNs()) / kNsPerMs;
    pauses_ms[kills ? 1 : 0].push_back(pause_ms);
    fmt::print("migration {} to cluster {}, {} dies: longest wait {:.0f} ms\n{}", i + 1, kNames[to],
               killed, pause_ms, again.output);
    EXPECT_EQ(FarDepth(to), far);
    ASSERT_NO_FATAL_FAILURE(StartKilled());
  }
  load->Stop();
  edge.Stop();
  streams.ExpectSameBookAsRest();
  EXPECT_FALSE(streams.trades().empty());
  fmt::print("the streams of the edge needed {} connections\n", streams.connections());
  fmt::print("{} open orders; median pause {:.0f} ms, with kills {:.0f} ms\n{}\n", orders,
             Median(pauses_ms[0]), Median(pauses_ms[1]), load->Report().ToText());
  EXPECT_GT(load->Report().trades, 0U);
  EXPECT_EQ(load->Check(), "");
  for (const auto& nodes : clusters_) {
    for (int member = 0; member < kNodes; ++member) {
      EXPECT_TRUE(nodes->IsRunning(member)) << nodes->Tail();  // a diverged node would exit
    }
  }
}

}  // namespace
}  // namespace lockstep::testing_system
