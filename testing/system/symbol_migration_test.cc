// A symbol migrates between two clusters with its open orders, while clients trade it and while the
// clusters and the Coordinator are killed.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <future>
#include <memory>
#include <regex>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "client/credentials.h"
#include "client/rest/rest_request.h"
#include "lockstep/client.h"
#include "testing/support/account_factory.h"
#include "testing/support/order_load.h"
#include "testing/system/clusters_fixture.h"

namespace lockstep::testing_system {
namespace {

// A migration waits for as long as its market changes faster than it is copied.
#if defined(LOCKSTEP_SANITIZE_ADDRESS)
constexpr int kLoadPerSecond = 40;
#else
constexpr int kLoadPerSecond = 200;
#endif

using ::testing::AnyOf;
using ::testing::Each;
using ::testing::ElementsAreArray;
using ::testing::HasSubstr;

constexpr int kAccounts = 3;

class MigrationTest : public ClustersTest {
 protected:
  void SetUp() override {
    auto accounts = AccountFactory::CreateKeys(directory() + "/keys", kAccounts);
    ASSERT_TRUE(accounts) << accounts.error().message();
    accounts_ = std::move(*accounts);
    ClustersTest::SetUp();
    for (const std::size_t cluster : {0U, 1U}) {
      const Status funded =
          AccountFactory::Fund({Binary(cluster)}, keys_.admin, kAccounts, {kSymbols[cluster]});
      ASSERT_TRUE(funded.ok()) << funded.message();
    }
    // An order on the other cluster needs funds there.
    for (std::uint64_t i = 0; i < kAccounts; ++i) {
      const std::string account = std::to_string(AccountFactory::kFirstAccount + i);
      Administer(Http(1), KeysFile(),
                 {"deposit", account, "BTC", "1000000", "--source", "9", "--number", account});
    }
  }

  [[nodiscard]] Finished Migrate(const std::string& to) const {
    return RunLockstep({"admin", "--http", coordinators_.address(), "--keys", KeysFile(), "symbol",
                        "move", "BTCUSDT", "--to", to});
  }

  [[nodiscard]] std::string OpenOrders(std::size_t cluster, const Credentials& key) const {
    RestParameters parameters;
    parameters.Add("symbol", "BTCUSDT");
    return Send(Http(cluster), Signed(RestMethod::kGet, "/api/v3/openOrders", parameters, key))
        .body;
  }

  [[nodiscard]] sdk::ClientOptions OptionsOf(const Credentials& key) const {
    sdk::ClientOptions options;
    options.coordinator = "http://" + coordinators_.address();
    options.map_file = directory() + "/map";
    options.api_key = key.api_key;
    options.api_secret = key.api_secret;
    options.deadline = std::chrono::seconds(10);
    return options;
  }

  std::vector<Credentials> accounts_;
};

TEST_F(MigrationTest, OpenOrdersMigrateAndKeepTheirPriority) {
  const Credentials& maker = accounts_[0];
  const auto order = [&](std::size_t cluster, const Credentials& key, const char* side,
                         const char* quantity) {
    RestParameters parameters;
    parameters.Add("symbol", "BTCUSDT").Add("side", side).Add("type", "LIMIT").Add("price", "100");
    parameters.Add("timeInForce", "GTC").Add("quantity", quantity);
    return Send(Http(cluster), Signed(RestMethod::kPost, "/api/v3/order", parameters, key));
  };
  for (const char* const quantity : {"1", "2", "3"}) {
    ASSERT_EQ(order(0, maker, "BUY", quantity).status, 200U);
  }
  const std::string before = OpenOrders(0, maker);

  const Finished migrated = Migrate("B");
  EXPECT_EQ(migrated.exit_code, 0) << migrated.output;
  EXPECT_THAT(migrated.output, HasSubstr("cluster B trades BTCUSDT"));
  EXPECT_EQ(OpenOrders(1, maker), before);
  // The oldest order at a price trades first, as before.
  EXPECT_THAT(order(1, accounts_[1], "SELL", "1").body, HasSubstr(R"("status":"FILLED")"));
  EXPECT_THAT(OpenOrders(1, maker), Not(HasSubstr(R"("origQty":"1.00000)")));
  const RestResponse elsewhere = order(0, maker, "BUY", "1");
  EXPECT_EQ(elsewhere.status, 307U) << elsewhere.body;

  // Migrate back, including the changes made on B.
  const std::string later = OpenOrders(1, maker);
  EXPECT_EQ(Migrate("A").exit_code, 0);
  EXPECT_EQ(OpenOrders(0, maker), later);
  EXPECT_EQ(order(0, maker, "BUY", "1").status, 200U);
}

TEST_F(MigrationTest, TheSdkCancelsOnDisconnectOnAClusterThatItMeetsLater) {
  const Credentials& maker = accounts_[0];
  std::promise<std::string> reason;
  sdk::ClientOptions options = OptionsOf(maker);
  options.coordinator.clear();
  options.nodes = {{.sbe = Binary(0), .rest = {}}};
  options.cancel_on_disconnect = sdk::CancelOnDisconnectScope::kConnection;
  options.on_execution = [&](const sdk::Execution& execution) {
    if (execution.client_order_id == "old" && !execution.cancel_reason.empty()) {
      reason.set_value(execution.cancel_reason);
    }
  };
  std::string error;
  auto client = sdk::Client::Open(options, error);
  ASSERT_NE(client, nullptr) << error;
  sdk::NewOrder quote{.symbol = "BTCUSDT", .price = "100", .quantity = "1"};
  quote.client_order_id = "old";
  ASSERT_TRUE(client->PlaceOrder(quote).ok());
  ASSERT_EQ(Migrate("B").exit_code, 0);
  ASSERT_EQ(OpenOrders(1, maker), "[]");
  EXPECT_EQ(reason.get_future().get(), "MIGRATION");

  quote.client_order_id = "new";
  ASSERT_TRUE(client->PlaceOrder(quote).ok());
  EXPECT_THAT(OpenOrders(1, maker), HasSubstr(R"("new")"));
  client.reset();
  for (int i = 0; i < 600 && OpenOrders(1, maker) != "[]"; ++i) {
    std::this_thread::sleep_for(std::chrono::milliseconds(100));
  }
  EXPECT_EQ(OpenOrders(1, maker), "[]");
}

// History queries get the same responses from the new cluster, and later trades extend the history.
TEST_F(MigrationTest, HistoryMigratesWithTheSymbol) {
  const Credentials& maker = accounts_[0];
  const auto trade = [&](std::size_t cluster) {
    for (const char* const side : {"BUY", "SELL"}) {
      const Credentials& key = accounts_[side == std::string("BUY") ? 0 : 1];
      RestParameters parameters;
      parameters.Add("symbol", "BTCUSDT")
          .Add("side", side)
          .Add("type", "LIMIT")
          .Add("price", "100");
      parameters.Add("timeInForce", "GTC").Add("quantity", "1");
      EXPECT_EQ(
          Send(Http(cluster), Signed(RestMethod::kPost, "/api/v3/order", parameters, key)).status,
          200U);
    }
  };
  // Request candles up to a fixed end time, however long the test takes.
  const auto now_ms = [] { return std::to_string(SystemClock().WallNs() / 1'000'000); };
  const auto query = [&](std::size_t cluster, const std::string& end) {
    std::vector<std::string> responses;
    for (const char* const path : {"/api/v3/allOrders", "/api/v3/myTrades"}) {
      RestParameters parameters;
      parameters.Add("symbol", "BTCUSDT");
      responses.push_back(
          Send(Http(cluster), Signed(RestMethod::kGet, path, parameters, maker)).body);
    }
    const std::vector<std::string> public_data = {"trades?",
                                                  "aggTrades?",
                                                  "klines?interval=1s&endTime=" + end + "&",
                                                  "klines?interval=1m&endTime=" + end + "&",
                                                  "klines?interval=1w&endTime=" + end + "&",
                                                  "ticker/price?",
                                                  "ticker/24hr?"};
    for (const std::string& target : public_data) {
      const std::string path = "/api/v3/" + target + "symbol=BTCUSDT";
      const std::string body = Send(Http(cluster), MakePublicRequest(path)).body;
      // The 24-hour window rolls, so strip its bounds.
      responses.push_back(std::regex_replace(body, std::regex(R"("(open|close)Time":\d+)"), ""));
    }
    return responses;
  };
  trade(0);
  trade(0);
  std::string end = now_ms();
  const std::vector<std::string> before = query(0, end);
  EXPECT_THAT(before, Each(::testing::Not(AnyOf("", "[]"))));
  ASSERT_EQ(Migrate("B").exit_code, 0);
  EXPECT_THAT(query(1, end), ElementsAreArray(before));
  trade(1);
  end = now_ms();
  const std::vector<std::string> later = query(1, end);
  EXPECT_THAT(later[1], HasSubstr(R"("id":3,)"));
  EXPECT_THAT(later.back(), HasSubstr(R"("count":3)"));
  ASSERT_EQ(Migrate("A").exit_code, 0);
  EXPECT_THAT(query(0, end), ElementsAreArray(later));
}

TEST_F(MigrationTest, KillsNeverLoseOrDuplicateAnOrder) {
  constexpr int kMigrations = 6;
  OrderLoadOptions options;
  for (const Credentials& key : accounts_) {
    options.accounts.push_back(OptionsOf(key));
  }
  options.symbols = {"BTCUSDT"};
  options.requests_per_second = kLoadPerSecond;
  std::string error;
  const auto load = OrderLoad::Start(std::move(options), error);
  ASSERT_NE(load, nullptr) << error;
  for (int migration = 0; migration < kMigrations; ++migration) {
    const std::size_t to = migration % 2 == 0 ? 1 : 0;
    std::this_thread::sleep_for(std::chrono::milliseconds(500));
    Finished migrated;
    std::thread migrator([&] { migrated = Migrate(kNames[to]); });
    std::this_thread::sleep_for(std::chrono::milliseconds(7 * migration));
    if (migration % 3 == 2) {
      coordinators_.Kill();
      coordinators_.Start();
    } else {
      const std::size_t victim = migration % 3 == 0 ? to : 1 - to;
      Kill(victim);
      Start(victim);
    }
    migrator.join();
    // The command fails if its Coordinator dies, but the migration continues: request it again.
    const Finished again = migrated.exit_code == 0 ? migrated : Migrate(kNames[to]);
    fmt::print("migration {}: {}", migration + 1, again.output);
  }
  load->Stop();
  const OrderLoadReport report = load->Report();
  fmt::print("{}\n", report.ToText());
  EXPECT_GT(report.trades, 0U);
  EXPECT_EQ(load->Check(), "");
}

}  // namespace
}  // namespace lockstep::testing_system
