// Tests what a subscriber receives when its node is lost and another one takes over.
#include <gtest/gtest.h>

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "client/routing/partition_map.h"
#include "lockstep/sdk.h"
#include "sdk/scripted_client_for_test.h"
#include "sdk/scripted_node_for_test.h"
#include "sdk/trade_fetcher.h"
#include "testing/support/web_node.h"

namespace lockstep {
namespace {

// Subscriptions go to the second node, because the first one handles orders.
class SdkMarketFeedTest : public ScriptedClientTest {};

TEST_F(SdkMarketFeedTest, TradesContinueOnAnotherNodeWithoutDuplicates) {
  Open();
  std::vector<sdk::Trade> delivered;
  std::atomic<std::size_t> count{0};
  ASSERT_NE(client_->SubscribeTrades("BTCUSDT",
                                     [&](const sdk::Trade& trade) {
                                       delivered.push_back(trade);
                                       ++count;
                                     }),
            0U);
  ASSERT_TRUE(Await([this] { return b_.subscriptions() == 1; }));
  EXPECT_EQ(a_.subscriptions(), 0U);
  b_.PublishTrade(10);
  b_.PublishTrade(11);
  ASSERT_TRUE(Await([&] { return count == 2; }));
  b_.GoOffline();
  ASSERT_TRUE(Await([this] { return a_.subscriptions() == 1; }));
  // The node lags a little. Its REST address is unknown, so trades that it no longer sends count as
  // missed.
  for (const std::uint64_t id : {11U, 12U, 14U}) {
    a_.PublishTrade(id);
  }
  ASSERT_TRUE(Await([&] { return count == 4; }));
  client_.reset();
  EXPECT_EQ(delivered[2].trade_id, 12U);
  EXPECT_EQ(delivered[2].missed_before, 0U);
  EXPECT_EQ(delivered[3].trade_id, 14U);
  EXPECT_EQ(delivered[3].missed_before, 1U);
}

TEST_F(SdkMarketFeedTest, ABookNeverGoesBack) {
  Open();
  std::vector<sdk::DepthChange> delivered;
  std::atomic<std::size_t> count{0};
  ASSERT_NE(client_->SubscribeDepth("BTCUSDT",
                                    [&](const sdk::DepthChange& change) {
                                      delivered.push_back(change);
                                      ++count;
                                    }),
            0U);
  ASSERT_TRUE(Await([this] { return b_.subscriptions() == 1; }));
  b_.PublishDepth(0, 5, 100, 1);
  b_.PublishDepth(6, 8, 101, 2);
  ASSERT_TRUE(Await([&] { return count == 2; }));
  b_.GoOffline();
  ASSERT_TRUE(Await([this] { return a_.subscriptions() == 1; }));
  a_.PublishDepth(0, 6, 100, 1);  // older than what the subscriber has
  a_.PublishDepth(7, 7, 100, 0);
  a_.PublishDepth(8, 9, 102, 3);
  a_.PublishDepth(10, 10, 103, 4);
  ASSERT_TRUE(Await([&] { return count == 4; }));
  client_.reset();
  EXPECT_TRUE(delivered[0].is_snapshot);
  EXPECT_FALSE(delivered[1].is_snapshot);
  EXPECT_TRUE(delivered[2].is_snapshot);
  EXPECT_EQ(delivered[2].last_update_id, 9U);
  ASSERT_EQ(delivered[2].levels.size(), 1U);
  EXPECT_EQ(delivered[2].levels[0].price, "1.02");
  EXPECT_FALSE(delivered[3].is_snapshot);
}

TEST_F(SdkMarketFeedTest, AGapInDepthUpdatesResubscribes) {
  Open();
  std::atomic<std::size_t> snapshots{0};
  client_->SubscribeDepth("BTCUSDT", [&](const sdk::DepthChange& change) {
    snapshots += change.is_snapshot ? 1U : 0U;
  });
  ASSERT_TRUE(Await([this] { return b_.subscriptions() == 1; }));
  b_.PublishDepth(0, 5, 100, 1);
  b_.PublishDepth(7, 7, 100, 2);
  ASSERT_TRUE(Await([this] { return b_.subscriptions() == 2; }));
  b_.PublishDepth(0, 8, 100, 3);
  EXPECT_TRUE(Await([&] { return snapshots == 2; }));
}

std::string PastTrade(std::uint64_t id) {
  return R"({"id":)" + std::to_string(id) +
         R"(,"price":"1","qty":"1","time":1700000000000,"isBuyerMaker":false})";
}

TEST_F(SdkMarketFeedTest, AJumpOfTheIdsMissesNoTrade) {
  constexpr std::uint64_t kJumped = 1'800'000'000'000'001;
  Open();
  ScriptedNode other(Accept);
  other.SetRest("/api/v3/historicalTrades", 200,
                "[" + PastTrade(11) + "," + PastTrade(kJumped) + "]");
  std::vector<std::uint64_t> trades;
  std::atomic<std::uint64_t> missed{0};
  std::atomic<std::size_t> count{0};
  client_->SubscribeTrades("BTCUSDT", [&](const sdk::Trade& trade) {
    trades.push_back(trade.trade_id);
    missed += trade.missed_before;
    ++count;
  });
  ASSERT_TRUE(Await([this] { return b_.subscriptions() == 1; }));
  b_.PublishTrade(10);
  ASSERT_TRUE(Await([&] { return count == 1; }));
  b_.NotifyMigration("B", other);
  ASSERT_TRUE(Await([&] { return other.subscriptions() == 1; }));
  other.PublishTrade(kJumped + 1);
  ASSERT_TRUE(Await([&] { return count == 4; }));
  client_.reset();
  EXPECT_EQ(trades, (std::vector<std::uint64_t>{10, 11, kJumped, kJumped + 1}));
  EXPECT_EQ(missed, 0U);
}

TEST_F(SdkMarketFeedTest, SubscriptionsMigrateWithTheirSymbol) {
  Open();
  ScriptedNode other(Accept);
  // The other cluster's trades from before the client connected.
  other.SetRest("/api/v3/historicalTrades", 200, "[" + PastTrade(12) + "," + PastTrade(13) + "]");
  std::mutex mutex;
  std::vector<std::uint64_t> trades;
  std::vector<std::uint64_t> books;
  const auto delivered = [&](const std::vector<std::uint64_t>& what, std::size_t count) {
    return Await([&] {
      const std::lock_guard lock(mutex);
      return what.size() >= count;
    });
  };
  client_->SubscribeTrades("BTCUSDT", [&](const sdk::Trade& trade) {
    const std::lock_guard lock(mutex);
    trades.push_back(trade.trade_id);
  });
  client_->SubscribeDepth("BTCUSDT", [&](const sdk::DepthChange& change) {
    const std::lock_guard lock(mutex);
    books.push_back(change.last_update_id);
  });
  std::atomic<int> unwanted{0};
  const auto removed = client_->SubscribeTrades("BTCUSDT", [&](const sdk::Trade&) { ++unwanted; });
  ASSERT_TRUE(Await([this] { return b_.subscriptions() == 2; }));
  b_.PublishTrade(10);
  b_.PublishTrade(11);
  b_.PublishDepth(0, 5, 100, 1);
  ASSERT_TRUE(delivered(trades, 2) && delivered(books, 1));
  const int wanted_before = unwanted;
  b_.NotifyMigration("B", other);
  client_->Unsubscribe(removed);  // whichever cluster has it at the moment
  ASSERT_TRUE(Await([&] { return other.subscriptions() == 2; }));
  b_.PublishTrade(12);  // the old owner's trades no longer count
  other.PublishTrade(14);
  other.PublishDepth(0, 4, 100, 1);  // older than what the subscriber has
  other.PublishDepth(5, 6, 101, 1);
  ASSERT_TRUE(delivered(trades, 5) && delivered(books, 2));
  // Orders go to the new cluster too.
  EXPECT_TRUE(Place().ok());
  EXPECT_EQ(other.received().size(), 1U);
  client_.reset();
  EXPECT_EQ(trades, (std::vector<std::uint64_t>{10, 11, 12, 13, 14}));
  EXPECT_EQ(books, (std::vector<std::uint64_t>{5, 6}));
  EXPECT_LE(unwanted, wanted_before + 1);
}

TEST_F(SdkMarketFeedTest, SubscriptionsLeaveAClusterThatIsRemovedFromTheMap) {
  ScriptedNode a(Accept);
  ScriptedNode b(Accept);
  const auto cluster = [](const std::string& name, const ScriptedNode& node) {
    return PartitionCluster{.name = name,
                            .nodes = {{.node = 0,
                                       .rest = "http://" + node.web_address(),
                                       .web_socket = "ws://" + node.web_address(),
                                       .sbe = node.address()}}};
  };
  // In the order of epochs: the symbol is on A, then on B, and then A no longer exists.
  const std::vector<PartitionMap> maps = {
      {.epoch = 1,
       .clusters = {cluster("A", a), cluster("B", b)},
       .symbols = {{.symbol = "BTCUSDT", .market = "SPOT", .id = 1, .cluster = "A"}}},
      {.epoch = 2,
       .clusters = {cluster("B", b)},
       .symbols = {{.symbol = "BTCUSDT", .market = "SPOT", .id = 1, .cluster = "B"}}}};
  std::atomic<std::size_t> newest{0};
  const auto reports = [&] {
    return ToJson(NodeReports{.version = newest + 1, .epoch = newest + 1, .nodes = {}});
  };
  testing_support::WebNode coordinator([&](const HttpRequest& request) {
    if (request.path() == "/coordinator/v1/map") {
      return std::optional(HttpReply{.body = ToJson(maps[newest])});
    }
    const std::string known = "version=" + std::to_string(newest + 1) + "&";
    return request.query().starts_with(known) ? std::nullopt
                                              : std::optional(HttpReply{.body = reports()});
  });
  sdk::ClientOptions options;
  options.coordinator = "http://127.0.0.1:" + std::to_string(coordinator.port());
  options.api_key = "key";
  options.api_secret = "secret";
  std::string error;
  client_ = sdk::Client::Open(options, error);
  ASSERT_NE(client_, nullptr) << error;
  std::atomic<std::uint64_t> last{0};
  client_->SubscribeTrades("BTCUSDT", [&](const sdk::Trade& trade) { last = trade.trade_id; });
  ASSERT_TRUE(Await([&] { return a.subscriptions() == 1; }));
  newest = 1;
  coordinator.RespondToPending({.body = reports()});
  ASSERT_TRUE(Await([&] { return b.subscriptions() == 1; }));
  b.PublishTrade(3);
  EXPECT_TRUE(Await([&] { return last == 3; }));
  client_.reset();
}

TEST_F(SdkMarketFeedTest, ASymbolOfAnotherClusterIsFoundOverRest) {
  uses_rest_ = true;
  Open();
  ScriptedNode other(Accept);
  a_.SetRest(
      "/api/v3/ticker/price", 307,
      R"({"code":-1008,"msg":"","cluster":"B","epoch":7,"nodes":[{"node":0,"rest":"http://)" +
          other.web_address() + R"(","webSocket":"","sbe":")" + other.address() + R"("}]})");
  other.ListSymbol("ETHUSDT");
  sdk::NewOrder order;
  order.symbol = "ETHUSDT";
  order.price = "1";
  order.quantity = "1";
  std::atomic<int> done{0};
  client_->PlaceOrder(order,
                      [&](const sdk::OrderResponse& response) { done = response.ok() ? 1 : 2; });
  ASSERT_TRUE(Await([&] { return done != 0; }));
  EXPECT_EQ(done, 1);
  EXPECT_TRUE(client_->PlaceOrder(order).ok());
  EXPECT_EQ(other.received().size(), 2U);
  // No cluster has this symbol.
  a_.SetRest("/api/v3/ticker/price", 400, "{}");
  order.symbol = "NOSUCH";
  EXPECT_EQ(client_->PlaceOrder(order).reason, "there is no symbol 'NOSUCH'");
  done = 0;
  client_->PlaceOrder(order, [&](const sdk::OrderResponse& response) {
    done = response.outcome == sdk::Outcome::kInvalid ? 1 : 2;
  });
  ASSERT_TRUE(Await([&] { return done != 0; }));
  EXPECT_EQ(done, 1);
}

TEST(TradeFetcherTest, ParsesHistoricalTrades) {
  const auto trades = ParseHistoricalTrades(
      "BTCUSDT",
      R"([{"id":7,"price":"50000.10000000","qty":"0.00100000","time":1700000000000,"isBuyerMaker":true}])");
  ASSERT_TRUE(trades) << trades.error().message();
  ASSERT_EQ(trades->size(), 1U);
  EXPECT_EQ(trades->front().trade_id, 7U);
  EXPECT_EQ(trades->front().price, "50000.1");
  EXPECT_EQ(trades->front().taker_side, sdk::Side::kSell);
  EXPECT_FALSE(ParseHistoricalTrades("BTCUSDT", R"({"code":-1121})"));
  EXPECT_FALSE(ParseHistoricalTrades("BTCUSDT", R"([{"id":7}])"));
}

}  // namespace
}  // namespace lockstep
