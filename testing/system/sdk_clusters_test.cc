// The SDK with two clusters and a Coordinator, under load: first the Coordinator is killed
// permanently, then one of the clusters stops.

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <chrono>
#include <cstdint>
#include <fstream>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "base/status.h"
#include "client/credentials.h"
#include "lockstep/client.h"
#include "testing/launch/local_exchange.h"
#include "testing/support/account_factory.h"
#include "testing/support/coordinators.h"
#include "testing/support/order_load.h"
#include "testing/system/system_fixture.h"

namespace lockstep::testing_system {
namespace {

using ::testing::HasSubstr;

constexpr int kAccounts = 4;

class SdkClustersTest : public SystemTest {
 protected:
  // A has BTCUSDT, B has ETHUSDT.
  void SetUp() override {
    auto accounts = AccountFactory::CreateKeys(directory() + "/keys", kAccounts);
    ASSERT_TRUE(accounts) << accounts.error().message();
    accounts_ = std::move(*accounts);
    a_ = StartCluster("A", "BTCUSDT");
    b_ = StartCluster("B", symbols_of_b_);
    ASSERT_TRUE(a_ != nullptr && b_ != nullptr);
    const auto keys = ReadKeysFile(directory() + "/keys/dev-keys.json");
    ASSERT_TRUE(keys) << keys.error().message();
    keys_ = *keys;
    for (const auto& [cluster, symbol] :
         {std::pair{a_.get(), "BTCUSDT"}, std::pair{b_.get(), "ETHUSDT"}}) {
      const Status funded =
          AccountFactory::Fund({cluster->sbe_address()}, keys_.admin, kAccounts, {symbol});
      ASSERT_TRUE(funded.ok()) << funded.message();
    }
    coordinators_.Start();
    coordinators_.Administer({"cluster", "set", "A", a_->http_address() + "/" + a_->sbe_address()});
    coordinators_.Administer({"cluster", "set", "B", b_->http_address() + "/" + b_->sbe_address()});
    coordinators_.Administer({"symbol", "place", "BTCUSDT", "--id", "1", "--cluster", "A"});
    coordinators_.Administer({"symbol", "place", "ETHUSDT", "--id", "2", "--cluster", "B"});
    // The map reaches each cluster separately. B may learn of BTCUSDT before it learns of ETHUSDT.
    const std::string depth = "/api/v3/depth?symbol=";
    ASSERT_EQ(AwaitHttpStatus(a_->http_address(), depth + "ETHUSDT", 307).status, 307);
    ASSERT_EQ(AwaitHttpStatus(b_->http_address(), depth + "BTCUSDT", 307).status, 307);
    ASSERT_EQ(AwaitHttpStatus(b_->http_address(), depth + "ETHUSDT", 200).status, 200);
  }

  [[nodiscard]] std::unique_ptr<LocalExchange> StartCluster(const std::string& name,
                                                            const std::string& symbol) const {
    const std::string settings = directory() + "/" + name + ".toml";
    std::ofstream(settings) << fmt::format(
        "[exchange]\nkeys = \"{}/keys\"\n[coordinator]\nservice = \"{}\"\ncluster = \"{}\"\n",
        directory(), coordinators_.address(), name);
    auto exchange = LocalExchange::Start(Executable(), directory() + "/" + name,
                                         {"--dev-symbols", symbol, "--config", settings});
    EXPECT_TRUE(exchange) << exchange.error().message();
    return exchange ? std::move(*exchange) : nullptr;
  }

  // The client only knows the Coordinator.
  [[nodiscard]] sdk::ClientOptions OptionsOf(const Credentials& key) const {
    sdk::ClientOptions options;
    options.coordinator = "http://" + coordinators_.address();
    options.map_file = directory() + "/map";
    options.api_key = key.api_key;
    options.api_secret = key.api_secret;
    options.deadline = deadline_;
    return options;
  }

  [[nodiscard]] std::unique_ptr<sdk::Client> Open() const {
    std::string error;
    auto client = sdk::Client::Open(OptionsOf(keys_.maker), error);
    EXPECT_NE(client, nullptr) << error;
    return client;
  }
  static sdk::OrderAnswer Place(sdk::Client& client, const std::string& symbol) {
    sdk::NewOrder order;
    order.symbol = symbol;
    order.price = "100";
    order.quantity = "0.1";
    return client.PlaceOrder(order);
  }

  Coordinators coordinators_{directory(), directory() + "/keys"};
  std::string symbols_of_b_ = "ETHUSDT";
  std::chrono::milliseconds deadline_{10'000};
  std::vector<Credentials> accounts_;
  KeysFile keys_;
  std::unique_ptr<LocalExchange> a_;
  std::unique_ptr<LocalExchange> b_;
};

TEST_F(SdkClustersTest, TradesOnBothClustersAfterTheCoordinatorDies) {
  const auto client = Open();
  ASSERT_NE(client, nullptr);
  for (const char* symbol : {"BTCUSDT", "ETHUSDT"}) {
    const sdk::OrderAnswer response = Place(*client, symbol);
    EXPECT_TRUE(response.ok()) << symbol << ": " << response.reason;
  }
  EXPECT_EQ(client->Symbols().size(), 2U);

  OrderLoadOptions options;
  for (const Credentials& key : accounts_) {
    options.accounts.push_back(OptionsOf(key));
  }
  options.symbols = {"BTCUSDT", "ETHUSDT"};
  options.requests_per_second = 200;
  std::string error;
  const auto load = OrderLoad::Start(std::move(options), error);
  ASSERT_NE(load, nullptr) << error;
  const auto await = [&](std::uint64_t more) {
    const std::uint64_t wanted = load->answered() + more;
    for (int i = 0; i < 60'000 && load->answered() < wanted; ++i) {
      std::this_thread::sleep_for(std::chrono::milliseconds(1));
    }
    return load->answered() >= wanted;
  };
  ASSERT_TRUE(await(200));
  coordinators_.Kill();
  ASSERT_TRUE(await(400));
  EXPECT_TRUE(Place(*client, "BTCUSDT").ok());
  EXPECT_TRUE(Place(*client, "ETHUSDT").ok());
  // A client that starts now uses the map that the nodes still have.
  const auto late = Open();
  ASSERT_NE(late, nullptr);
  EXPECT_TRUE(Place(*late, "BTCUSDT").ok());
  EXPECT_TRUE(Place(*late, "ETHUSDT").ok());
  load->Stop();
  const OrderLoadReport report = load->Report();
  fmt::print("{}\n", report.ToText());
  EXPECT_EQ(report.unknown + report.not_executed, 0U);
  EXPECT_GT(report.trades, 0U);
  EXPECT_EQ(load->Check(), "");
}

TEST_F(SdkClustersTest, ClusterOutageDoesNotAffectTheOtherCluster) {
  deadline_ = std::chrono::milliseconds(2'000);  // three orders wait for the full deadline
  const auto client = Open();
  ASSERT_NE(client, nullptr);
  ASSERT_TRUE(Place(*client, "ETHUSDT").ok());
  const auto edge = LocalExchange::Launch(
      Executable(), {"edge", "--coordinator", coordinators_.address(), "--listen", "127.0.0.1:0"});
  ASSERT_TRUE(edge) << edge.error().message();
  const std::string of_a = "/api/v3/depth?symbol=BTCUSDT";
  const std::string of_b = "/api/v3/depth?symbol=ETHUSDT";
  // Clients that know a single address: a node of A redirects them to B, and the edge forwards the
  // request.
  EXPECT_EQ(AwaitHttpStatus(a_->http_address(), of_b, 307).status, 307);
  EXPECT_EQ(AwaitHttpStatus((*edge)->http_address(), of_b, 200).status, 200);
  b_->Kill();
  // The client may have sent the first order before it noticed the disconnect.
  const sdk::OrderAnswer lost = Place(*client, "ETHUSDT");
  EXPECT_FALSE(lost.ok());
  EXPECT_FALSE(lost.reason.empty());
  EXPECT_EQ(Place(*client, "ETHUSDT").outcome, sdk::Outcome::kNotExecuted);
  EXPECT_TRUE(Place(*client, "BTCUSDT").ok());
  // New clients can still start.
  const auto late = Open();
  ASSERT_NE(late, nullptr);
  EXPECT_TRUE(Place(*late, "BTCUSDT").ok());
  EXPECT_EQ(Place(*late, "ETHUSDT").outcome, sdk::Outcome::kNotExecuted);
  // Clients are not redirected to unreachable nodes.
  for (const std::string& address : {a_->http_address(), (*edge)->http_address()}) {
    const HttpResponse response = AwaitHttpStatus(address, of_b, 503);
    EXPECT_EQ(response.status, 503) << response.body;
    EXPECT_THAT(response.body, HasSubstr("Cluster B is not responding"));
    EXPECT_EQ(HttpGet(address, of_a).status, 200);
  }
}

TEST_F(SdkClustersTest, NodeAddressesOfOneClusterAreEnough) {
  for (const auto transport : {sdk::Transport::kBinary, sdk::Transport::kWebSocket}) {
    sdk::ClientOptions options = OptionsOf(keys_.maker);
    options.coordinator.clear();
    options.map_file.clear();
    options.nodes = {{.sbe = a_->sbe_address(), .rest = a_->http_address()}};
    options.transport = transport;
    std::string error;
    const auto client = sdk::Client::Open(std::move(options), error);
    ASSERT_NE(client, nullptr) << error;
    EXPECT_NE(client->SubscribeDepth("ETHUSDT", [](const sdk::DepthChange&) {}), 0U);
    for (const char* symbol : {"ETHUSDT", "BTCUSDT"}) {
      const sdk::OrderAnswer response = Place(*client, symbol);
      EXPECT_TRUE(response.ok()) << symbol << ": " << response.reason;
    }
    EXPECT_EQ(Place(*client, "NOSUCH").outcome, sdk::Outcome::kInvalid);
  }
}

// Both clusters list BTCUSDT, and the map assigns it to one of them at a time.
class SdkReassignmentTest : public SdkClustersTest {
 protected:
  SdkReassignmentTest() { symbols_of_b_ = "BTCUSDT,ETHUSDT"; }

  void MoveTo(const std::string& cluster) const {
    coordinators_.Administer({"symbol", "displace", "BTCUSDT"});
    coordinators_.Administer({"symbol", "place", "BTCUSDT", "--id", "1", "--cluster", cluster});
  }

  // Places an order, retrying while the nodes reject it because the new map has not reached them.
  static void PlaceWithRetries(sdk::Client& client, sdk::Side side) {
    sdk::NewOrder order;
    order.symbol = "BTCUSDT";
    order.side = side;
    order.price = "100";
    order.quantity = "0.1";
    sdk::OrderAnswer response = client.PlaceOrder(order);
    for (int tries = 0; tries < 1'000 && !response.ok(); ++tries) {
      std::this_thread::sleep_for(std::chrono::milliseconds(10));
      response = client.PlaceOrder(order);
    }
    ASSERT_TRUE(response.ok()) << response.reason;
  }
  // Makes `count` self-trades in sequence.
  static void Trade(sdk::Client& client, int count) {
    for (int i = 0; i < count; ++i) {
      PlaceWithRetries(client, sdk::Side::kSell);
      PlaceWithRetries(client, sdk::Side::kBuy);
    }
  }
};

TEST_F(SdkReassignmentTest, SubscriptionsFollowASymbolToAnotherCluster) {
  const auto trader = Open();
  ASSERT_NE(trader, nullptr);
  MoveTo("B");
  Trade(*trader, 5);
  MoveTo("A");
  PlaceWithRetries(*trader, sdk::Side::kBuy);
  ASSERT_EQ(trader->CancelAll("BTCUSDT").cancelled_count, 1U);
  // One client learns of each reassignment from the Coordinator, the other from its node.
  sdk::ClientOptions nodes_only = OptionsOf(keys_.taker);
  nodes_only.coordinator.clear();
  nodes_only.map_file.clear();
  nodes_only.nodes = {{.sbe = a_->sbe_address(), .rest = a_->http_address()}};
  std::mutex mutex;
  std::map<int, std::vector<std::uint64_t>> received;
  std::atomic<int> books{0};
  std::vector<std::unique_ptr<sdk::Client>> listeners;
  for (const sdk::ClientOptions& options : {OptionsOf(keys_.taker), nodes_only}) {
    std::string error;
    listeners.push_back(sdk::Client::Open(options, error));
    ASSERT_NE(listeners.back(), nullptr) << error;
    const int listener = static_cast<int>(listeners.size());
    ASSERT_NE(listeners.back()->SubscribeTrades("BTCUSDT",
                                                [&, listener](const sdk::Trade& trade) {
                                                  const std::lock_guard lock(mutex);
                                                  received[listener].push_back(trade.trade_id);
                                                }),
              0U);
    // Once the first book arrives, the trade subscription is active too.
    const int before = books;
    listeners.back()->SubscribeDepth("BTCUSDT", [&](const sdk::DepthChange&) { ++books; });
    for (int i = 0; i < 10'000 && books == before; ++i) {
      std::this_thread::sleep_for(std::chrono::milliseconds(1));
    }
  }
  const auto await = [&](const std::vector<std::uint64_t>& wanted) {
    const auto all_received = [&] {
      const std::lock_guard lock(mutex);
      return received[1] == wanted && received[2] == wanted;
    };
    for (int i = 0; i < 10'000 && !all_received(); ++i) {
      std::this_thread::sleep_for(std::chrono::milliseconds(1));
    }
    const std::lock_guard lock(mutex);
    EXPECT_EQ(received[1], wanted);
    EXPECT_EQ(received[2], wanted);
  };
  Trade(*trader, 3);
  await({1, 2, 3});
  MoveTo("B");
  // Two of B's five trades follow the last trade received. The client fetches these two and then
  // receives live trades.
  await({1, 2, 3, 4, 5});
  Trade(*trader, 2);
  await({1, 2, 3, 4, 5, 6, 7});
}

}  // namespace
}  // namespace lockstep::testing_system
