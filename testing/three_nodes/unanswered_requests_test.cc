// The leader is killed while a client has the maximum number of sequenced requests in flight. The
// next leader responds to each request with its original result.

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include "base/strong_id.h"
#include "client/cluster_client.h"
#include "client/command_builder.h"
#include "client/rest/spot_api.h"
#include "client/rest/spot_responses.h"
#include "client/sbe_client.h"
#include "client/wire.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/RequestReplayed.h"
#include "protocol/request_window.h"
#include "protocol/rules.h"
#include "testing/three_nodes/operations_fixture.h"

namespace lockstep::testing_system {
namespace {

struct Order {
  RequestId id;
  std::vector<std::byte> command;
};

class UnansweredRequestsTest : public OperationsTest {
 protected:
  Order MakeOrder() {
    const auto command = commands_.NewOrder(
        {.symbol = 1, .side = sbe::Side::BUY, .price_ticks = 5'000'000, .quantity_lots = 100});
    return {commands_.last_request_id(), {command.begin(), command.end()}};
  }

  // Sends the orders to the node without reading the responses.
  std::unique_ptr<SbeClient> SendTo(int member, std::span<const Order> orders) {
    auto client = SbeClient::Connect(cluster().sbe_address(member));
    EXPECT_TRUE(client && (*client)->Logon(keys().maker)) << cluster().Tail();
    for (const Order& order : orders) {
      EXPECT_TRUE((*client)->Queue(order.command).ok());
    }
    EXPECT_TRUE((*client)->Flush().ok());
    return std::move(*client);
  }

  [[nodiscard]] std::set<std::uint64_t> OpenOrderIds() const {
    std::set<std::uint64_t> ids;
    const auto open = ParseOrders(SendToLeader(keys().maker, RestMethod::kGet, "/api/v3/openOrders",
                                               RestParameters().Add("symbol", "BTCUSDT"))
                                      .body);
    if (open) {
      for (const auto& order : *open) {
        ids.insert(order.order_id);
      }
    }
    return ids;
  }

  CommandBuilder commands_;
};

TEST_F(UnansweredRequestsTest, EachExecutesOnceAndIsAnsweredByTheNextLeader) {
  commands_.UseSequencedIds();
  std::vector<Order> orders;
  for (std::uint64_t i = 0; i < RequestWindow::kNumbers; ++i) {
    orders.push_back(MakeOrder());
    ASSERT_EQ(orders.back().id, (RequestId{orders.front().id.high, i + 1}));
  }

  // A new leader first creates the markets, funds the accounts and activates the rules for
  // sequenced requests.
  int leader = 0;
  ASSERT_TRUE(Await([&] {
    leader = AwaitLeader();
    const auto balances = SpotApi(cluster().http_address(leader), keys().maker).Account();
    const auto status = StatusOf(leader);
    return balances && !balances->empty() && status && status->rules >= kRulesOfSequencedRequests;
  })) << cluster().Tail();
  // Half of the orders execute. The rest reach the leader when no other node can replicate them.
  const auto half = std::span<const Order>(orders).first(orders.size() / 2);
  const auto first = SendTo(leader, half);
  ASSERT_TRUE(Await([&] { return OpenOrderIds().size() == half.size(); })) << cluster().Tail();
  const std::set<std::uint64_t> executed = OpenOrderIds();
  cluster().Pause(Follower(leader, 1));
  cluster().Pause(Follower(leader, 2));
  const auto second = SendTo(leader, std::span<const Order>(orders).subspan(half.size()));
  cluster().Kill(leader);
  cluster().Resume(Follower(leader, 1));
  cluster().Resume(Follower(leader, 2));
  AwaitLeader(leader);

  std::map<std::uint64_t, std::uint64_t> order_ids;  // by request number
  std::size_t replayed = 0;
  ClusterClientOptions options;
  options.nodes = {cluster().sbe_address(Follower(leader, 1)),
                   cluster().sbe_address(Follower(leader, 2))};
  options.credentials = keys().maker;
  options.deadline_ms = 0;
  std::vector<std::uint16_t> reasons;
  ClusterClientHandlers handlers;
  handlers.on_outcome = [&](const RequestId& id, Outcome, std::span<const std::byte> message) {
    if (const auto report = As<sbe::ExecutionReport, 2>(message)) {
      order_ids[id.low] = report->orderId();
    } else if (const auto again = As<sbe::RequestReplayed>(message)) {
      order_ids[id.low] = again->orderId();
      ++replayed;
    } else if (const auto reject = As<sbe::Reject, 1>(message)) {
      reasons.push_back(reject->reasonRaw());
    }
  };
  ClusterClient client(options, handlers);
  const auto await_responses = [&] {
    return Await([&] {
      client.Poll(5);
      return client.in_flight() == 0;
    });
  };
  for (const Order& order : orders) {
    client.Submit(order.id, order.command);
  }
  ASSERT_TRUE(await_responses()) << cluster().Tail();
  EXPECT_TRUE(reasons.empty());
  EXPECT_GE(replayed, half.size());
  std::set<std::uint64_t> all;
  for (const auto& [number, order_id] : order_ids) {
    all.insert(order_id);
    EXPECT_TRUE(number > half.size() || executed.contains(order_id)) << "request " << number;
  }
  EXPECT_EQ(all.size(), orders.size());
  const std::set<std::uint64_t> open = OpenOrderIds();
  EXPECT_EQ(open, all) << open.size() << " are open, and " << OpenOrderIds().size()
                       << " a moment later\n"
                       << cluster().Tail();

  // The exchange remembers the last 128 request numbers and executes no older request.
  const Order next = MakeOrder();
  EXPECT_NE(next.id.high, orders.front().id.high) << "the builder has not seen the responses";
  for (const Order& order : orders) {
    commands_.RecordResponse(order.id);
  }
  const Order last = MakeOrder();
  EXPECT_EQ(last.id, (RequestId{orders.front().id.high, RequestWindow::kNumbers + 1}));
  client.Submit(last.id, last.command);
  ASSERT_TRUE(await_responses());
  // Another node may report the original execution now, which the client takes as the response.
  ASSERT_TRUE(Await([&] {
    client.Submit(orders.front().id, orders.front().command);
    return await_responses() && !reasons.empty();
  }));
  EXPECT_EQ(reasons, std::vector<std::uint16_t>{sbe::RejectReason::REQUEST_ID_TOO_OLD});
}

}  // namespace
}  // namespace lockstep::testing_system
