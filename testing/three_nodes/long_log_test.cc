// All nodes restart from a log so long that most of it is replayed without events. Clients must see
// the same market as before.

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/strong_id.h"
#include "client/cluster_client.h"
#include "client/command_builder.h"
#include "client/credentials.h"
#include "client/rest/rest_request.h"
#include "client/rest/spot_api.h"
#include "client/rest/spot_responses.h"
#include "client/wire.h"
#include "lockstep_sbe/RejectReason.h"
#include "lockstep_sbe/RequestReplayed.h"
#include "testing/support/http_get.h"
#include "testing/support/limit_order.h"
#include "testing/three_nodes/cluster_fixture.h"

namespace lockstep::testing_system {
namespace {

constexpr std::uint32_t kSymbol = 1;  // BTCUSDT
constexpr const char* kName = "BTCUSDT";
constexpr const char* kTermMetric = "lockstep_cluster_term";

class LongLogTest : public ClusterTest {
 protected:
  // Places a few orders that trade and some that rest.
  void Trade() {
    const Credentials& maker = keys().maker;
    const Credentials& taker = keys().taker;
    const auto place = [this](const Credentials& key, std::string_view side, std::int64_t price) {
      const auto order = testing_support::LimitOrder(side, price * 100'000'000, 2'000'000, kName);
      return ParseOrder(
          SendToLeader(key, RestMethod::kPost, "/api/v3/order", PlaceParameters(order)).body);
    };
    // The leader creates the market shortly after it has become the leader.
    ASSERT_TRUE(Await([&] { return place(maker, "BUY", 40'000).has_value(); })) << cluster().Tail();
    for (int i = 1; i <= 5; ++i) {
      ASSERT_TRUE(place(maker, "BUY", 40'000 + i));
      ASSERT_TRUE(place(maker, "SELL", 60'000 + i));
      ASSERT_TRUE(place(taker, "BUY", 60'000 + i));
    }
    ASSERT_TRUE(place(taker, "SELL", 40'003));
  }

  // Places this many orders and cancels them immediately. Each has a distinct, incompressible
  // client order id.
  void Flood(int orders) {
    constexpr std::size_t kMaxUnanswered = 2'000;
    const std::vector<std::string> addresses = cluster().sbe_addresses();
    ClusterClientOptions options;
    options.nodes.assign(addresses.begin(), addresses.end());
    options.credentials = keys().maker;
    options.standby = false;
    options.deadline_ms = 60'000;
    int failed = 0;
    ClusterClientHandlers handlers;
    handlers.on_outcome = [&](const RequestId&, Outcome outcome,
                              std::span<const std::byte> message) {
      if (outcome == Outcome::kReplayed) {
        auto replayed = As<sbe::RequestReplayed>(message);
        failed += replayed && replayed->reason() == sbe::RejectReason::NONE ? 0 : 1;
      } else if (outcome != Outcome::kExecuted) {
        ++failed;
      }
    };
    ClusterClient client(options, handlers);
    CommandBuilder commands;
    const auto submit = [&](std::span<const std::byte> command) {
      client.Submit(commands.last_request_id(), command);
    };
    std::uint64_t random = 1;
    for (int i = 0; i < orders; ++i) {
      std::string name;
      while (name.size() < 32) {
        random = random * 6'364'136'223'846'793'005U + 1'442'695'040'888'963'407U;
        name += static_cast<char>('a' + (random >> 40U) % 26);
      }
      submit(commands.NewOrder({.symbol = kSymbol,
                                .side = sbe::Side::BUY,
                                .price_ticks = 1'000'000,
                                .quantity_lots = 1'000,
                                .client_order_id = name}));
      submit(commands.CancelOrder(kSymbol, {.order_id = 0, .client_order_id = name}));
      while (client.in_flight() > (i == orders - 1 ? 0 : kMaxUnanswered)) {
        client.Poll(10);
      }
      ASSERT_EQ(failed, 0) << cluster().Tail();
    }
  }

  // PublicView is what any client sees on this node; PrivateView is what the maker account sees.
  [[nodiscard]] std::string PublicView(int member) const {
    std::string view;
    for (const char* path :
         {"/api/v3/depth?symbol=BTCUSDT&limit=100", "/api/v3/trades?symbol=BTCUSDT&limit=100",
          "/api/v3/klines?symbol=BTCUSDT&interval=1d&limit=2"}) {
      view += HttpGet(cluster().http_address(member), path).body + "\n";
    }
    return view;
  }
  [[nodiscard]] std::string PrivateView() const {
    std::string view;
    for (const char* path : {"/api/v3/openOrders", "/api/v3/myTrades", "/api/v3/account"}) {
      RestParameters parameters;
      parameters.Add("symbol", kName);
      view += SendToLeader(keys().maker, RestMethod::kGet, path, std::move(parameters)).body + "\n";
    }
    return view;
  }

  void AwaitStored(int member, std::int64_t position) {
    EXPECT_TRUE(Await([&] {
      return MetricOf(member, "lockstep_history_stored_position").value_or(0) >=
             static_cast<double>(position);
    })) << cluster().Tail();
  }
};

TEST_F(LongLogTest, ClientsSeeTheSameMarketAfterASilentReplay) {
  constexpr int kOrders = 50'000;
  constexpr std::int64_t kWellBeyondEventReplayBytes = 2 << 20;
  const int first = AwaitLeader();
  cluster().Kill(first);
  AwaitLeader(first);
  ASSERT_TRUE(cluster().Start(first).ok());
  Trade();
  ASSERT_FALSE(HasFatalFailure());
  Flood(kOrders);
  ASSERT_FALSE(HasFatalFailure());
  const int leader = AwaitLeader();
  const auto state = StateOf(leader);
  ASSERT_TRUE(state);
  EXPECT_GT(state->position, kWellBeyondEventReplayBytes);
  for (int member = 0; member < kNodes; ++member) {
    AwaitStored(member, state->position);
  }

  // A node that restarts within a term reports that term, although the term's first entry was
  // replayed without events.
  const int follower = Follower(leader);
  cluster().Kill(follower);
  ASSERT_TRUE(cluster().Start(follower).ok());
  // The node must not serve requests before it has loaded the market.
  const std::string depth = "/api/v3/depth?symbol=BTCUSDT&limit=1";
  EXPECT_TRUE(Await([&] {
    const HttpResponse response = HttpGet(cluster().http_address(follower), depth);
    EXPECT_NE(response.status, 400) << response.body;
    return response.status == 200;
  })) << cluster().Tail();
  AwaitCaughtUp(follower);
  std::optional<double> term;
  EXPECT_TRUE(Await([&] {
    term = MetricOf(leader, kTermMetric);
    return term && MetricOf(follower, kTermMetric) == term;
  })) << term.value_or(-1);
  EXPECT_GT(term.value_or(-1), 0);

  const std::string seen = PublicView(leader);
  const std::string own = PrivateView();
  EXPECT_TRUE(seen.contains("60005.00")) << seen;

  for (int member = 0; member < kNodes; ++member) {
    cluster().Kill(member);
  }
  const Status started = cluster().StartAll();
  ASSERT_TRUE(started.ok()) << started.message();
  EXPECT_EQ(PrivateView(), own);
  for (int member = 0; member < kNodes; ++member) {
    AwaitCaughtUp(member);
    EXPECT_EQ(PublicView(member), seen) << "node " << member;
  }
  Trade();
  ExpectEqualDigests();
}

}  // namespace
}  // namespace lockstep::testing_system
