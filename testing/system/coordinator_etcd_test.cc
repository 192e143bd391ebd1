// Two Coordinators share an etcd cluster, and each reports the changes made through the other.
// Either Coordinator, or etcd itself, may fail while trading continues.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <fstream>
#include <future>
#include <memory>
#include <set>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "base/status.h"
#include "client/credentials.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"
#include "client/rest/spot_api.h"
#include "client/rest/stream_client.h"
#include "client/routing/partition_map.h"
#include "lockstep/client.h"
#include "testing/launch/local_etcd.h"
#include "testing/launch/local_exchange.h"
#include "testing/support/account_factory.h"
#include "testing/support/coordinators.h"
#include "testing/support/order_load.h"
#include "testing/system/system_fixture.h"

namespace lockstep::testing_system {
namespace {

using std::chrono::seconds;
using std::chrono::steady_clock;
using ::testing::HasSubstr;

constexpr int kAccounts = 4;
constexpr char kMapPath[] = "/coordinator/v1/map";

class CoordinatorEtcdTest : public SystemTest {
 protected:
  // Starts etcd, cluster A with BTCUSDT, and two Coordinators. `known` lists the etcd members that
  // each Coordinator uses.
  void StartServices(std::size_t members, const std::vector<std::vector<std::size_t>>& known) {
    auto etcd = LocalEtcd::Start(directory(), members);
    ASSERT_TRUE(etcd) << etcd.error().message();
    etcd_ = std::move(*etcd);
    std::vector<std::string> lists;
    for (const std::vector<std::size_t>& some : known) {
      std::string& list = lists.emplace_back();
      for (const std::size_t member : some) {
        list.append(list.empty() ? "" : ",").append(etcd_->addresses()[member]);
      }
    }
    coordinators_ =
        std::make_unique<Coordinators>(directory(), directory() + "/keys", std::move(lists));
    auto accounts = AccountFactory::CreateKeys(directory() + "/keys", kAccounts);
    ASSERT_TRUE(accounts) << accounts.error().message();
    accounts_ = std::move(*accounts);
    StartTrading();
    ASSERT_NE(exchange_, nullptr);
    const auto keys = ReadKeysFile(exchange_->keys_path());
    ASSERT_TRUE(keys) << keys.error().message();
    keys_ = *keys;
    coordinators_->StartAll();
    coordinators_->Administer(
        {"cluster", "set", "A", exchange_->http_address() + "/" + exchange_->sbe_address()});
    coordinators_->Administer({"symbol", "place", "BTCUSDT", "--id", "1", "--cluster", "A"});
    AwaitAtNode("BTCUSDT", 200);
  }
  void StartTrading() {
    const std::string settings = directory() + "/exchange.toml";
    std::ofstream(settings) << fmt::format(
        "[exchange]\nkeys = \"{}/keys\"\n[coordinator]\nservice = \"{}\"\ncluster = \"A\"\n",
        directory(), coordinators_->AddressList());
    auto exchange = LocalExchange::Start(Executable(), data(),
                                         {"--dev-symbols", "BTCUSDT", "--config", settings});
    ASSERT_TRUE(exchange) << exchange.error().message();
    exchange_ = std::move(*exchange);
  }

  // Waits until the exchange responds to a request for `symbol` with `status`: 200 for its own
  // symbol, 503 for a symbol on an unreachable cluster, 400 for an unknown symbol.
  void AwaitAtNode(const std::string& symbol, int status) const {
    const HttpResponse response =
        AwaitHttpStatus(exchange_->http_address(), "/api/v3/depth?symbol=" + symbol, status);
    EXPECT_EQ(response.status, status) << response.body;
  }
  [[nodiscard]] PartitionMap MapOf(std::size_t which) const {
    const auto map = ParsePartitionMap(HttpGet(coordinators_->address(which), kMapPath).body);
    EXPECT_TRUE(map) << map.error().message();
    return map.value_or(PartitionMap());
  }
  // Adds a cluster whose nodes cannot be reached.
  [[nodiscard]] RestResponse AddCluster(std::size_t which, const std::string& name) const {
    SpotApi api(coordinators_->address(which), keys_.admin);
    RestParameters parameters;
    parameters.Add("cluster", name)
        .Add("nodes", R"([{"node":0,"rest":"http://127.0.0.1:1","webSocket":"ws://127.0.0.1:1",)"
                      R"("sbe":"127.0.0.1:2"}])");
    const auto response =
        api.rest().Send(api.Sign(RestMethod::kPut, "/coordinator/v1/cluster", parameters), 20'000);
    EXPECT_TRUE(response) << response.error().message();
    return response.value_or(RestResponse());
  }
  // Waits until the map has this epoch and returns it, or the last map after a timeout.
  [[nodiscard]] PartitionMap AwaitEpoch(std::size_t which, std::uint64_t epoch) const {
    const auto end = steady_clock::now() + seconds(10);
    PartitionMap map = MapOf(which);
    while (map.epoch < epoch && steady_clock::now() < end) {
      std::this_thread::sleep_for(std::chrono::milliseconds(5));
      map = MapOf(which);
    }
    return map;
  }

  std::unique_ptr<LocalEtcd> etcd_;
  std::unique_ptr<Coordinators> coordinators_;
  std::vector<Credentials> accounts_;
  KeysFile keys_;
  std::unique_ptr<LocalExchange> exchange_;
};

TEST_F(CoordinatorEtcdTest, ChangeAtOneIsReportedByTheOther) {
  ASSERT_NO_FATAL_FAILURE(StartServices(1, {{0}, {0}}));
  const std::uint64_t before = MapOf(0).epoch;
  ASSERT_EQ(AwaitEpoch(1, before).epoch, before);
  const auto stream = StreamClient::Open(coordinators_->address(1), "/coordinator/v1/map/stream");
  ASSERT_TRUE(stream) << stream.error().message();
  ASSERT_TRUE((*stream)->Receive(5'000));  // the current map
  auto poll = std::async(std::launch::async, [&] {
    return HttpGet(coordinators_->address(1),
                   fmt::format("{}?epoch={}&waitMs=20000", kMapPath, before), 30'000);
  });
  const RestResponse changed = AddCluster(0, "B");
  EXPECT_EQ(changed.status, 200U) << changed.body;
  const auto pushed = (*stream)->Receive(10'000);
  ASSERT_TRUE(pushed) << pushed.error().message();
  EXPECT_EQ(ParsePartitionMap(*pushed).value_or(PartitionMap()).epoch, before + 1);
  EXPECT_EQ(ParsePartitionMap(poll.get().body).value_or(PartitionMap()).epoch, before + 1);
}

TEST_F(CoordinatorEtcdTest, ConcurrentChangesAtBothAreAllApplied) {
  constexpr std::uint64_t kEach = 15;
  ASSERT_NO_FATAL_FAILURE(StartServices(1, {{0}, {0}}));
  const std::uint64_t before = MapOf(0).epoch;
  const auto add = [&](std::size_t which) {
    std::vector<std::uint64_t> epochs;
    for (std::uint64_t i = 0; i < kEach; ++i) {
      const RestResponse response = AddCluster(which, fmt::format("C{}-{}", which, i));
      EXPECT_EQ(response.status, 200U) << response.body;
      const std::string member = "\"epoch\":";
      if (const std::size_t at = response.body.find(member); at != std::string::npos) {
        epochs.push_back(std::stoull(response.body.substr(at + member.size())));
      }
    }
    return epochs;
  };
  auto right = std::async(std::launch::async, add, std::size_t{1});
  const std::vector<std::uint64_t> left = add(0);
  std::set<std::uint64_t> epochs(left.begin(), left.end());
  for (const std::uint64_t epoch : right.get()) {
    epochs.insert(epoch);
  }
  // Each change has its own epoch, and none was overwritten.
  ASSERT_EQ(epochs.size(), 2 * kEach);
  EXPECT_EQ(*epochs.rbegin(), before + 2 * kEach);
  const PartitionMap map = AwaitEpoch(0, *epochs.rbegin());
  EXPECT_EQ(map.clusters.size(), 1 + 2 * kEach);
  EXPECT_EQ(AwaitEpoch(1, *epochs.rbegin()), map);
}

TEST_F(CoordinatorEtcdTest, TradingSurvivesTheLossOfACoordinatorAndEtcd) {
  ASSERT_NO_FATAL_FAILURE(StartServices(1, {{0}, {0}}));
  const Status funded =
      AccountFactory::Fund({exchange_->sbe_address()}, keys_.admin, kAccounts, {"BTCUSDT"});
  ASSERT_TRUE(funded.ok()) << funded.message();
  OrderLoadOptions options;
  for (const Credentials& key : accounts_) {
    sdk::ClientOptions& one = options.accounts.emplace_back();
    one.coordinator = coordinators_->AddressList();
    one.api_key = key.api_key;
    one.api_secret = key.api_secret;
  }
  options.symbols = {"BTCUSDT"};
  options.requests_per_second = 200;
  std::string error;
  const auto load = OrderLoad::Start(std::move(options), error);
  ASSERT_NE(load, nullptr) << error;
  const auto trading_continues = [&] {
    const std::uint64_t wanted = load->answered() + 200;
    const auto end = steady_clock::now() + seconds(60);
    while (load->answered() < wanted && steady_clock::now() < end) {
      std::this_thread::sleep_for(std::chrono::milliseconds(1));
    }
    return load->answered() >= wanted;
  };
  ASSERT_TRUE(trading_continues());

  coordinators_->Kill(0);
  ASSERT_EQ(AddCluster(1, "B").status, 200U);
  coordinators_->Administer({"symbol", "place", "ETHUSDT", "--id", "2", "--cluster", "B"}, 1);
  AwaitAtNode("ETHUSDT", 503);
  ASSERT_TRUE(trading_continues());

  const PartitionMap last = MapOf(1);
  etcd_->Kill(0);
  const RestResponse refused = AddCluster(1, "C");
  EXPECT_EQ(refused.status, 503U);
  EXPECT_THAT(refused.body, HasSubstr("the map cannot be changed right now: etcd"));
  EXPECT_EQ(MapOf(1), last);
  const HttpResponse health = AwaitHttpStatus(coordinators_->address(1), "/healthz", 503);
  EXPECT_EQ(health.status, 503);
  EXPECT_THAT(health.body, HasSubstr("store: etcd"));
  ASSERT_TRUE(trading_continues());

  ASSERT_TRUE(etcd_->Restart(0).ok());
  EXPECT_EQ(AwaitHttpStatus(coordinators_->address(1), "/healthz", 200).status, 200);
  coordinators_->Start(0);
  EXPECT_EQ(MapOf(0), last);
  EXPECT_EQ(AddCluster(0, "C").status, 200U);
  EXPECT_EQ(MapOf(0).epoch, last.epoch + 1);
  load->Stop();
  // Remove the unreachable clusters, whose balances cannot be read.
  coordinators_->Administer({"symbol", "displace", "ETHUSDT"});
  coordinators_->Administer({"cluster", "remove", "B"});
  coordinators_->Administer({"cluster", "remove", "C"});
  const OrderLoadReport report = load->Report();
  fmt::print("{}\n", report.ToText());
  EXPECT_EQ(report.unknown + report.not_executed, 0U);
  // The clients receive the removal a little later.
  std::string fault = load->Check();
  for (int i = 0; i < 5 && !fault.empty(); ++i) {
    fault = load->Check();
  }
  EXPECT_EQ(fault, "");
}

// The isolated Coordinator still responds to clients, but misses the changes made at the other.
TEST_F(CoordinatorEtcdTest, NodeFailsOverFromACoordinatorCutOffFromEtcd) {
  ASSERT_NO_FATAL_FAILURE(StartServices(3, {{0}, {1, 2}}));
  etcd_->Kill(0);
  ASSERT_EQ(AddCluster(1, "B").status, 200U);
  coordinators_->Administer({"symbol", "place", "ETHUSDT", "--id", "2", "--cluster", "B"}, 1);
  AwaitAtNode("ETHUSDT", 503);
  EXPECT_LT(MapOf(0).epoch, MapOf(1).epoch);
}

}  // namespace
}  // namespace lockstep::testing_system
