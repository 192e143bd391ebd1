// An exchange with an embedded Coordinator, and a second cluster that uses it.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <fstream>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "client/credentials.h"
#include "client/routing/partition_map.h"
#include "lockstep/client.h"
#include "lockstep/orders.h"
#include "testing/launch/local_exchange.h"
#include "testing/launch/local_port.h"
#include "testing/support/coordinators.h"
#include "testing/system/system_fixture.h"

namespace lockstep::testing_system {
namespace {

class EmbeddedCoordinatorTest : public SystemTest {
 protected:
  void SetUp() override {
    const auto ports = ChooseLocalPorts(4);
    ASSERT_TRUE(ports) << ports.error().message();
    for (const std::uint16_t port : *ports) {
      addresses_.push_back("127.0.0.1:" + std::to_string(port));
    }
  }
  // Cluster 0 hosts the Coordinator.
  [[nodiscard]] std::unique_ptr<LocalExchange> StartCluster(std::size_t number,
                                                            const std::string& symbol) const {
    const std::string name = number == 0 ? "A" : "B";
    const std::string settings = directory() + "/settings.toml";
    std::ofstream(settings) << "[exchange]\nkeys = \"" << directory() << "/keys\"\n";
    auto exchange = LocalExchange::Start(
        Executable(), directory() + "/" + name,
        {"--listen", addresses_[2 * number], "--sbe", addresses_[2 * number + 1], "--config",
         settings, "--dev-symbols", symbol, "--cluster", name, "--coordinator",
         number == 0 ? "embedded" : addresses_[0]});
    EXPECT_TRUE(exchange) << exchange.error().message();
    return exchange ? std::move(*exchange) : nullptr;
  }
  [[nodiscard]] PartitionMap Map() const {
    const auto map = ParsePartitionMap(HttpGet(addresses_[0], "/coordinator/v1/map").body);
    EXPECT_TRUE(map) << map.error().message();
    return map.value_or(PartitionMap());
  }

  std::vector<std::string> addresses_;  // HTTP and SBE address of A, then of B
};

TEST_F(EmbeddedCoordinatorTest, ServesItsOwnClusterAndOthers) {
  auto a = StartCluster(0, "BTCUSDT");
  ASSERT_NE(a, nullptr);
  // The host cluster's own markets enter the map without an admin command.
  EXPECT_EQ(AwaitHttpStatus(addresses_[0], "/api/v3/depth?symbol=BTCUSDT", 200).status, 200);
  const auto b = StartCluster(1, "ETHUSDT");
  ASSERT_NE(b, nullptr);
  Administer(addresses_[0], a->keys_path(),
             {"cluster", "set", "B", addresses_[2] + "/" + addresses_[3]});
  Administer(addresses_[0], a->keys_path(),
             {"symbol", "place", "ETHUSDT", "--id", "2", "--cluster", "B"});
  // One command creates a market on the other cluster and places it in the map.
  Administer(addresses_[2], a->keys_path(), {"asset", "create", "XRP", "--scale", "6"});
  Administer(addresses_[0], a->keys_path(),
             {"symbol", "create", "XRPUSDT", "--base", "XRP", "--quote", "USDT", "--price-scale",
              "4", "--quantity-scale", "1", "--id", "3", "--cluster", "B"});
  EXPECT_EQ(AwaitHttpStatus(addresses_[2], "/api/v3/depth?symbol=XRPUSDT", 200).status, 200);
  EXPECT_EQ(AwaitHttpStatus(addresses_[0], "/api/v3/depth?symbol=ETHUSDT", 307).status, 307);
  EXPECT_EQ(AwaitHttpStatus(addresses_[2], "/api/v3/depth?symbol=BTCUSDT", 307).status, 307);

  const auto keys = ReadKeysFile(a->keys_path());
  ASSERT_TRUE(keys) << keys.error().message();
  sdk::ClientOptions options;
  options.coordinator = "http://" + addresses_[0];
  options.api_key = keys->maker.api_key;
  options.api_secret = keys->maker.api_secret;
  std::string error;
  const auto client = sdk::Client::Open(options, error);
  ASSERT_NE(client, nullptr) << error;
  const auto place = [&](const std::string& symbol) {
    return client->PlaceOrder({.symbol = symbol, .price = "100", .quantity = "0.1"});
  };
  for (const char* symbol : {"BTCUSDT", "ETHUSDT"}) {
    const sdk::OrderAnswer response = place(symbol);
    EXPECT_TRUE(response.ok()) << symbol << ": " << response.reason;
  }

  const PartitionMap before = Map();
  EXPECT_EQ(before.symbols.size(), 3U);
  a->Kill();
  EXPECT_TRUE(place("ETHUSDT").ok());  // trading does not need the Coordinator
  a = StartCluster(0, "BTCUSDT");
  ASSERT_NE(a, nullptr);
  EXPECT_EQ(Map(), before);
  EXPECT_TRUE(place("BTCUSDT").ok());
}

TEST_F(EmbeddedCoordinatorTest, ExistingExchangeKeepsItsMarkets) {
  auto exchange = StartExchange();
  ASSERT_NE(exchange, nullptr);
  const std::string keys = exchange->keys_path();
  ASSERT_TRUE(exchange->Terminate());
  const auto with_coordinator = LocalExchange::Launch(
      Executable(), {"exchange", "--data", data(), "--listen", addresses_[0], "--sbe",
                     addresses_[1], "--coordinator", "embedded", "--cluster", "A"});
  ASSERT_TRUE(with_coordinator) << with_coordinator.error().message();
  for (const char* symbol : {"BTCUSDT", "ETHUSDT"}) {
    EXPECT_EQ(
        AwaitHttpStatus(addresses_[0], std::string("/api/v3/depth?symbol=") + symbol, 200).status,
        200);
  }
  EXPECT_EQ(Map().symbols.size(), 2U);
  // No cluster would serve a market that is missing from the map.
  const Finished refused = RunLockstep({"admin", "--http", addresses_[0], "--keys", keys, "symbol",
                                        "create", "ETHBTC", "--base", "ETH", "--quote", "BTC",
                                        "--price-scale", "4", "--quantity-scale", "1"});
  EXPECT_NE(refused.exit_code, 0);
  EXPECT_THAT(refused.output, testing::HasSubstr("'cluster' was not sent"));
}

}  // namespace
}  // namespace lockstep::testing_system
