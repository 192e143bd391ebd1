// All nodes restart from a log so long that most of it is replayed without events. Clients must see
// the same market as before.

#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <string_view>

#include "client/command_builder.h"
#include "client/rest_request.h"
#include "client/sbe_client.h"
#include "client/spot_api.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "protocol/entry.h"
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
  void Trade(int leader) {
    SpotApi maker(cluster().http_address(leader), keys().maker);
    SpotApi taker(cluster().http_address(leader), keys().taker);
    const auto place = [](SpotApi& api, std::string_view side, std::int64_t price) {
      return api.PlaceOrder(
          testing_support::LimitOrder(side, price * 100'000'000, 2'000'000, kName));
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

  // Places this many orders and cancels them at once. Each has a different name that cannot be
  // compressed.
  void Flood(int leader, int orders) {
    auto client = SbeClient::Connect(cluster().sbe_address(leader));
    ASSERT_TRUE(client) << client.error().message();
    ASSERT_TRUE((*client)->Logon(keys().maker));
    CommandBuilder commands;
    std::uint64_t random = 1;
    int answers = 0;
    for (int i = 0; i < orders; ++i) {
      std::string name;
      while (name.size() < 32) {
        random = random * 6'364'136'223'846'793'005U + 1'442'695'040'888'963'407U;
        name += static_cast<char>('a' + (random >> 40U) % 26);
      }
      ASSERT_TRUE((*client)
                      ->Queue(commands.NewOrder({.symbol = kSymbol,
                                                 .side = sbe::Side::BUY,
                                                 .price_ticks = 1'000'000,
                                                 .quantity_lots = 1'000,
                                                 .client_order_id = name}))
                      .ok());
      ASSERT_TRUE(
          (*client)
              ->Queue(commands.CancelOrder(kSymbol, {.order_id = 0, .client_order_id = name}))
              .ok());
      while (answers < 2 * (i - 1'000) || (i == orders - 1 && answers < 2 * orders)) {
        const auto message = (*client)->Receive(10'000);
        ASSERT_TRUE(message) << message.error().message() << cluster().Tail();
        answers += ReadMessageHeader(*message).template_id == sbe::ExecutionReport::sbeTemplateId();
      }
    }
  }

  // What any client, and one of the accounts, sees on this node.
  [[nodiscard]] std::string PublicView(int member) const {
    std::string view;
    for (const char* path :
         {"/api/v3/depth?symbol=BTCUSDT&limit=100", "/api/v3/trades?symbol=BTCUSDT&limit=100",
          "/api/v3/klines?symbol=BTCUSDT&interval=1d&limit=2"}) {
      view += HttpGet(cluster().http_address(member), path).body + "\n";
    }
    return view;
  }
  [[nodiscard]] std::string PrivateView(int leader) const {
    SpotApi api(cluster().http_address(leader), keys().maker);
    std::string view;
    for (const char* path : {"/api/v3/openOrders", "/api/v3/myTrades", "/api/v3/account"}) {
      RestParameters parameters;
      parameters.Add("symbol", kName);
      const auto answer =
          api.rest().SendUntilAnswered(api.Sign(RestMethod::kGet, path, std::move(parameters)));
      view += answer ? answer->body + "\n" : answer.error().message();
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

TEST_F(LongLogTest, ClientsSeeTheSameMarketBehindASilentReplay) {
  constexpr int kOrders = 50'000;
  constexpr std::int64_t kMuchLongerThanWhatIsToldAgain = 2 << 20;
  const int first = AwaitLeader();
  cluster().Kill(first);
  AwaitLeader(first);
  ASSERT_TRUE(cluster().Start(first).ok());
  const int leader = AwaitLeader();
  Trade(leader);
  ASSERT_FALSE(HasFatalFailure());
  Flood(leader, kOrders);
  ASSERT_FALSE(HasFatalFailure());
  const auto state = StateOf(leader);
  ASSERT_TRUE(state);
  EXPECT_GT(state->position, kMuchLongerThanWhatIsToldAgain);
  for (int member = 0; member < kNodes; ++member) {
    AwaitStored(member, state->position);
  }

  // A node that restarts within a term reports that term, although the entry that began it was
  // replayed without events.
  const int follower = Follower(leader);
  cluster().Kill(follower);
  ASSERT_TRUE(cluster().Start(follower).ok());
  // The node answers only when it knows the market.
  const std::string depth = "/api/v3/depth?symbol=BTCUSDT&limit=1";
  EXPECT_TRUE(Await([&] {
    const HttpAnswer answer = HttpGet(cluster().http_address(follower), depth);
    EXPECT_NE(answer.status, 400) << answer.body;
    return answer.status == 200;
  })) << cluster().Tail();
  AwaitCaughtUp(follower);
  const auto term = MetricOf(leader, kTermMetric);
  ASSERT_TRUE(term);
  EXPECT_GT(*term, 0);
  EXPECT_TRUE(Await([&] { return MetricOf(follower, kTermMetric) == term; })) << *term;

  const std::string seen = PublicView(leader);
  const std::string own = PrivateView(leader);
  EXPECT_TRUE(seen.contains("60005.00")) << seen;

  for (int member = 0; member < kNodes; ++member) {
    cluster().Kill(member);
  }
  const Status started = cluster().StartAll();
  ASSERT_TRUE(started.ok()) << started.message();
  EXPECT_EQ(PrivateView(AwaitLeader()), own);
  for (int member = 0; member < kNodes; ++member) {
    AwaitCaughtUp(member);
    EXPECT_EQ(PublicView(member), seen) << "node " << member;
  }
  Trade(AwaitLeader());
  ExpectEqualDigests();
}

}  // namespace
}  // namespace lockstep::testing_system
