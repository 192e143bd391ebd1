// The leader dies while stop orders are triggering. Each stop order must trade exactly once.
#include <gtest/gtest.h>

#include <cstdint>
#include <cstdlib>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "client/rest/rest_request.h"
#include "client/rest/spot_api.h"
#include "lockstep/client.h"
#include "testing/three_nodes/cluster_fixture.h"

namespace lockstep::testing_system {
namespace {

constexpr std::int64_t kLot = 20'000;  // 0.0002 BTC
constexpr std::size_t kStops = 400;    // several entries trigger 64 each

int Rounds() {
  const char* set = std::getenv("LOCKSTEP_CLUSTER_ROUNDS");
  return set != nullptr ? std::stoi(set) : 2;
}

class TriggersTest : public ClusterTest {
 protected:
  [[nodiscard]] std::unique_ptr<sdk::Client> Connect(const Credentials& key) const {
    sdk::ClientOptions options;
    for (int member = 0; member < kNodes; ++member) {
      options.nodes.push_back(
          {.sbe = cluster().sbe_address(member), .rest = cluster().http_address(member)});
    }
    options.api_key = key.api_key;
    options.api_secret = key.api_secret;
    std::string error;
    auto client = sdk::Client::Open(std::move(options), error);
    EXPECT_NE(client, nullptr) << error;
    return client;
  }
  static sdk::NewOrder Limit(sdk::Side side, const char* price, const char* quantity) {
    return {.symbol = "BTCUSDT", .side = side, .price = price, .quantity = quantity};
  }
  // The total executed quantity of the maker's orders from id `from` on, according to a node's
  // history.
  [[nodiscard]] std::int64_t Executed(int member, std::uint64_t from) const {
    const auto orders =
        SpotApi(cluster().http_address(member), keys().maker).AllOrders("BTCUSDT", from);
    std::int64_t executed = 0;
    for (const SpotOrder& order : orders ? *orders : std::vector<SpotOrder>()) {
      EXPECT_LE(order.executed_e8, kLot) << order.order_id;
      executed += order.executed_e8;
    }
    return executed;
  }
};

TEST_F(TriggersTest, EachStopOrderTradesOnceDespiteALeaderKill) {
  const auto maker = Connect(keys().maker);
  const auto taker = Connect(keys().taker);
  ASSERT_TRUE(maker && taker);
  // A new cluster activates the newest rules once all its nodes have heard from each other.
  ASSERT_TRUE(Await([&] {
    const RestRequest info = MakePublicRequest("/api/v3/exchangeInfo");
    const auto response =
        SpotApi(cluster().http_address(0), keys().maker).rest().SendWithRetries(info);
    return response && response->body.contains("STOP_LOSS_LIMIT");
  }));
  for (int round = 0; round < Rounds(); ++round) {
    SCOPED_TRACE("round " + std::to_string(round));
    const auto trade_at = [&](const char* price) {
      ASSERT_TRUE(taker->PlaceOrder(Limit(sdk::Side::kBuy, price, "0.0002")).ok());
      ASSERT_TRUE(maker->PlaceOrder(Limit(sdk::Side::kSell, price, "0.0002")).ok());
    };
    trade_at("60000");
    ASSERT_FALSE(HasFatalFailure());
    std::uint64_t first = 0;
    for (std::size_t i = 0; i < kStops; ++i) {
      sdk::NewOrder stop = Limit(sdk::Side::kSell, "50000", "0.0002");
      stop.type = sdk::OrderType::kStopLossLimit;
      stop.trigger = "59000";
      const sdk::OrderAnswer response = maker->PlaceOrder(stop);
      ASSERT_TRUE(response.ok()) << response.reason;
      first = first == 0 ? response.order_id : first;
    }
    const sdk::OrderAnswer bid = taker->PlaceOrder(Limit(sdk::Side::kBuy, "58000", "0.1"));
    ASSERT_TRUE(bid.ok()) << bid.reason;
    const int leader = AwaitLeader();
    trade_at("59000");
    ASSERT_FALSE(HasFatalFailure());
    cluster().Kill(leader);
    AwaitLeader(leader);
    constexpr std::int64_t kAll = (kStops + 1) * kLot;  // plus the sell order that triggered them
    EXPECT_TRUE(Await([&] { return Executed(AwaitLeader(), first) == kAll; }))
        << Executed(AwaitLeader(), first) << cluster().Tail();
    ASSERT_TRUE(taker->CancelAll("BTCUSDT").ok());
    const Status started = cluster().Start(leader);
    ASSERT_TRUE(started.ok()) << started.message();
    AwaitCaughtUp(leader);
    ASSERT_FALSE(HasFatalFailure());
  }
  ExpectEqualDigests();
}

}  // namespace
}  // namespace lockstep::testing_system
