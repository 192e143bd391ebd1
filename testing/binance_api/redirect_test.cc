// Signed requests that a cluster node cannot serve, and so redirects to the leader or holds.
#include <gtest/gtest.h>

#include <string>

#include "base/time_units.h"
#include "testing/binance_api/cluster_fixture.h"
#include "testing/support/fake_channel.h"
#include "testing/support/lease.h"

namespace lockstep {
namespace {

using RedirectTest = ClusterTest;
using testing_support::FakeRequest;

TEST_F(RedirectTest, AFollowerSendsEverySignedRequestToTheLeader) {
  Lose(2);
  fixture.BeginTerm(7, Leadership::kNoIngressEpoch, 2);
  const std::string body = fixture.Sign(Limit("100"), fixture.maker);
  const TestResponse order = fixture.Send(kPost, kOrder, "x=1", body, fixture.maker.api_key);
  EXPECT_NE(order.status, 307U) << "an invalid request must not be redirected";
  const TestResponse placed = fixture.Send(kPost, kOrder, {}, body, fixture.maker.api_key);
  EXPECT_EQ(placed.status, 307U);
  EXPECT_EQ(placed.Header("Location"), "http://node-b:8082/api/v3/order");
  EXPECT_EQ(
      placed.body,
      R"({"code":-1008,"msg":"Nothing was done: this node is not the leader. Send the request to )"
      R"(http://node-b:8082.","leader":2,"term":7,"rest":"http://node-b:8082",)"
      R"("sbe":"node-b:9092"})");

  const std::string query = fixture.Sign("symbol=BTCUSDT&orderId=1", fixture.maker);
  const TestResponse cancelled = fixture.Send(kDelete, kOrder, query, {}, fixture.maker.api_key);
  EXPECT_EQ(cancelled.status, 307U);
  EXPECT_EQ(cancelled.Header("Location"), "http://node-b:8082/api/v3/order?" + query)
      << "the signed bytes, unchanged";
  for (const std::string path : {"/api/v3/account", "/api/v3/openOrders", "/api/v3/rateLimit/order",
                                 "/sapi/v1/capital/config/getall"}) {
    const TestResponse sent = fixture.Signed(kGet, path, "", fixture.maker);
    EXPECT_EQ(sent.status, 307U) << path;
    EXPECT_TRUE(sent.Header("Location").starts_with("http://node-b:8082" + path + "?timestamp="));
  }
  EXPECT_EQ(fixture.Signed(kPost, "/api/v3/order/test", Limit("1"), fixture.maker).status, 307U);
  EXPECT_EQ(
      fixture.Signed(kGet, "/admin/v1/assets", "", fixture.admin).Header("Location").substr(0, 35),
      "http://node-b:8082/admin/v1/assets?");
  EXPECT_EQ(fixture.Signed(kPost, "/admin/v1/account", "accountId=77", fixture.admin).status, 307U);
  EXPECT_EQ(fixture.DropCommands(), 0U);
  EXPECT_TRUE(fixture.AuditLines().empty() ||
              !fixture.AuditLines().back().contains("CREATE_ACCOUNT"));
  EXPECT_EQ(counters().redirected.load(), 9U);

  Lose(3);
  EXPECT_EQ(fixture.Signed(kPost, kOrder, Limit("100"), fixture.maker).Header("Location"),
            "https://[::1]:8083/api/v3/order");
}

TEST_F(RedirectTest, AnUnauthorizedRequestIsRejectedWithoutARedirect) {
  Lose(2);
  EXPECT_EQ(fixture.Signed(kPost, kOrder, Limit("100"), fixture.unknown).status, 401U);
  EXPECT_EQ(fixture.Signed(kPost, kOrder, Limit("100"), fixture.reader_only).status, 401U);
  EXPECT_EQ(fixture.Send(kPost, kOrder, {}, Limit("100"), fixture.maker.api_key).status, 400U);
  EXPECT_EQ(fixture.Signed(kGet, "/admin/v1/assets", "", fixture.maker).status, 401U);
}

TEST_F(RedirectTest, PublicDataIsServedAnywhereWithItsPositionAndAge) {
  Lose(2);
  fixture.clock.AdvanceNs(1'234 * kNsPerMs);
  const TestResponse depth = fixture.Send(kGet, "/api/v3/depth", "symbol=BTCUSDT");
  EXPECT_EQ(depth.status, 200U);
  EXPECT_EQ(depth.Header("X-Lockstep-Position"), "9") << "the position after the setup";
  EXPECT_EQ(depth.Header("X-Lockstep-Age-Ms"), "1234");
  BinanceFixture alone;
  EXPECT_EQ(alone.Send(kGet, "/api/v3/depth", "symbol=BTCUSDT").Header("X-Lockstep-Position"), "");
}

TEST_F(RedirectTest, ARedirectLoopEndsWith503) {
  Lose(2);
  const std::string body = fixture.Sign(Limit("100"), fixture.maker);
  const auto send = [&] { return fixture.Start(kPost, kOrder, {}, body, fixture.maker.api_key); };
  EXPECT_EQ(send()->status, 307U);
  EXPECT_EQ(send()->status, 307U);
  const auto round = send();
  fixture.Run();
  EXPECT_EQ(round->status, 0U) << "held: the named node does not seem to lead";
  EXPECT_EQ(fixture.Signed(kPost, kOrder, Limit("101"), fixture.maker).status, 307U)
      << "a different request";
  fixture.clock.AdvanceNs(801 * kNsPerMs);
  fixture.RunUntilResponse(*round);
  EXPECT_EQ(round->status, 503U);
  EXPECT_EQ(round->Header("Retry-After"), "1");
  // A new leader has not been tried yet.
  const auto again = send();
  fixture.Run();
  EXPECT_EQ(again->status, 0U);
  Lose(3);
  EXPECT_EQ(again->status, 307U);
  EXPECT_EQ(again->Header("Location"), "https://[::1]:8083/api/v3/order");
}

TEST_F(RedirectTest, WithoutALeaderARequestIsHeldThenGets503) {
  const auto order = Begin(kPost, kOrder, Limit("100"), fixture.maker);
  const auto query = Begin(kGet, kAccount, "", fixture.maker);
  const auto action = Begin(kPost, "/admin/v1/account", "accountId=77", fixture.admin);
  fixture.Run();
  EXPECT_EQ(order->status, 0U);
  EXPECT_EQ(counters().held_now.load(), 3U);
  fixture.clock.AdvanceNs(799 * kNsPerMs);
  fixture.WaitForTimer();
  fixture.Run();
  EXPECT_EQ(order->status, 0U);
  fixture.clock.AdvanceNs(2 * kNsPerMs);
  for (const auto& response : {order, query, action}) {
    fixture.RunUntilResponse(*response);
    EXPECT_EQ(response->status, 503U);
    EXPECT_EQ(response->Header("Retry-After"), "1");
    EXPECT_EQ(
        response->body,
        R"({"code":-1001,"msg":"Nothing was done: the cluster has no leader right now. Retry )"
        R"(the same request.","leader":-1,"term":0,"rest":null,"sbe":null})");
  }
  EXPECT_EQ(counters().no_leader.load(), 3U);
  EXPECT_EQ(counters().held_now.load(), 0U);
  EXPECT_EQ(fixture.DropCommands(), 0U);
}

TEST_F(RedirectTest, HeldRequestsAreServedWhenThisNodeTakesOver) {
  const std::string body = fixture.Sign(Limit("100"), fixture.maker);
  const auto order = fixture.Start(kPost, kOrder, {}, body, fixture.maker.api_key);
  const auto twice = fixture.Start(kPost, kOrder, {}, body, fixture.maker.api_key);
  const auto query = Begin(kGet, kAccount, "", fixture.maker);
  const auto action = Begin(kPost, "/admin/v1/account", "accountId=77", fixture.admin);
  fixture.Run();
  leadership.SetLeader(1);
  fixture.Run();
  EXPECT_EQ(order->status, 0U) << "named as leader, but it does not accept commands yet";
  Lead();
  EXPECT_EQ(order->status, 200U) << order->body;
  EXPECT_EQ(twice->body, order->body);
  EXPECT_EQ(query->status, 200U) << query->body;
  fixture.RunUntilResponse(*action);
  EXPECT_EQ(action->status, 200U) << action->body;
  EXPECT_EQ(counters().served_late.load(), 4U);
}

TEST_F(RedirectTest, AQueryWaitsForTheBatchesThatWereAppendedBeforeIt) {
  Lead();
  leadership.OnOwnBatchAppended(2);
  const auto queries = {Begin(kGet, kAccount, "", fixture.maker),
                        Begin(kGet, "/api/v3/openOrders", "", fixture.maker),
                        Begin(kGet, "/admin/v1/assets", "", fixture.admin)};
  EXPECT_EQ(fixture.Signed(kPost, kOrder, Limit("100"), fixture.maker).status, 200U);
  for (const auto& response : queries) {
    EXPECT_EQ(response->status, 0U);
  }
  leadership.OnOwnBatchAppended(3);
  const auto later = Begin(kGet, kAccount, "", fixture.maker);
  leadership.OnOwnBatchApplied(2);
  for (const auto& response : queries) {
    fixture.RunUntilResponse(*response);
    EXPECT_EQ(response->status, 200U) << response->body;
  }
  EXPECT_EQ(later->status, 0U);
  Lose(2);
  EXPECT_EQ(later->status, 307U);
  EXPECT_EQ(counters().held.load(), 0U) << "none of them waited for a leader";
}

TEST_F(RedirectTest, HeldRequestsAreRedirectedWhenALeaderIsKnown) {
  const auto order = Begin(kPost, kOrder, Limit("100"), fixture.maker);
  const auto action = Begin(kPost, "/admin/v1/account", "accountId=77", fixture.admin);
  fixture.Run();
  leadership.SetLeader(3);
  fixture.Run();
  EXPECT_EQ(order->Header("Location"), "https://[::1]:8083/api/v3/order");
  EXPECT_EQ(action->Header("Location"), "https://[::1]:8083/admin/v1/account");
}

// The node loses the leadership while the engine checks whether the order may be cancelled.
TEST_F(RedirectTest, AnOrderThatIsServedLateCountsOnce) {
  Lead();
  EXPECT_EQ(fixture.Signed(kPost, kOrder, Limit("100"), fixture.maker).status, 200U);
  const auto replace = [this](const std::string& price) {
    auto response = Begin(kPost, "/api/v3/order/cancelReplace",
                          Limit(price) + "&cancelReplaceMode=ALLOW_FAILURE&cancelOrderId=1" +
                              "&cancelRestrictions=ONLY_NEW",
                          fixture.maker);
    leadership.Close();
    fixture.Run();
    EXPECT_EQ(response->status, 0U) << response->body;
    Lead(2);
    return response;
  };
  const auto placed = replace("101");
  EXPECT_EQ(placed->status, 200U) << placed->body;
  EXPECT_EQ(placed->Header("X-MBX-ORDER-COUNT-10S"), "2");
  // No balance covers this order. It does not count, and the earlier orders still do.
  const auto rejected = replace("99999999");
  EXPECT_NE(rejected->status, 200U) << rejected->body;
  EXPECT_EQ(
      fixture.Signed(kPost, kOrder, Limit("102"), fixture.maker).Header("X-MBX-ORDER-COUNT-10S"),
      "3");
}

TEST_F(RedirectTest, RequestsDuringADrainGoToTheNextLeader) {
  Lead();
  const auto in_flight = InFlight("100");
  EXPECT_FALSE(fixture.gateway->Drain(0)) << "an order is still in flight";
  fixture.Run();
  const auto order = Begin(kPost, kOrder, Limit("101"), fixture.maker);
  const auto query = Begin(kGet, kAccount, "", fixture.maker);
  fixture.Run();
  EXPECT_EQ(order->status, 0U) << order->body;
  EXPECT_EQ(query->status, 0U) << query->body;
  fixture.HoldCommands(false);
  fixture.Run();
  EXPECT_EQ(in_flight->status, 200U) << in_flight->body;
  EXPECT_EQ(order->status, 0U) << order->body;
  Lose(2);
  EXPECT_EQ(order->Header("Location"), "http://node-b:8082/api/v3/order");
  EXPECT_EQ(query->status, 307U);
}

TEST_F(RedirectTest, ALeaderServesQueriesOnlyWhileItHoldsItsLease) {
  Lead();
  EXPECT_EQ(fixture.Signed(kGet, kAccount, "", fixture.maker).status, 200U);
  // Simulates a long pause, after which another node may be the leader.
  fixture.clock.AdvanceNs(61'000 * kNsPerMs);
  const auto held = Begin(kGet, kAccount, "", fixture.maker);
  const auto list = Begin(kGet, "/api/v3/openOrders", "", fixture.maker);
  const auto admin = Begin(kGet, "/admin/v1/assets", "", fixture.admin);
  fixture.Run();
  EXPECT_EQ(held->status, 0U);
  EXPECT_EQ(list->status, 0U);
  EXPECT_EQ(admin->status, 0U);
  // A command is still allowed, because the log decides its outcome.
  EXPECT_EQ(fixture.Signed(kPost, kOrder, Limit("100"), fixture.maker).status, 200U);
  EXPECT_EQ(held->status, 0U);
  // But a command is held if it depends on data that may be stale.
  const auto cancel =
      Begin(kDelete, kOrder, "symbol=BTCUSDT&orderId=1&cancelRestrictions=ONLY_PARTIALLY_FILLED",
            fixture.maker);
  fixture.Run();
  EXPECT_EQ(cancel->status, 0U);
  // The entry that extends the lease arrives through the ring.
  testing_support::GrantLease(leadership, fixture.clock.MonotonicNs() + 100 * kNsPerMs);
  fixture.Apply(fixture.commands.CreateAccount(78));
  EXPECT_EQ(held->status, 200U);
  EXPECT_TRUE(list->body.contains(R"("orderId":1)")) << list->body;
  EXPECT_EQ(admin->status, 200U);
  EXPECT_TRUE(cancel->body.contains("cancel restrictions")) << cancel->body;

  fixture.clock.AdvanceNs(101 * kNsPerMs);
  const auto moved = Begin(kGet, kAccount, "", fixture.maker);
  const auto late = Begin(kGet, "/api/v3/openOrders", "", fixture.maker);
  fixture.Run();
  EXPECT_EQ(moved->status, 0U);
  fixture.clock.AdvanceNs(801 * kNsPerMs);
  fixture.RunUntilResponse(*late);
  EXPECT_EQ(late->status, 503U);
  const auto redirected = Begin(kGet, kAccount, "", fixture.maker);
  Lose(2);
  EXPECT_EQ(redirected->status, 307U);
}

TEST_F(RedirectTest, OnlyTheLeaderAcceptsAWebSocket) {
  const auto handshake = [&] {
    return fixture.gateway->websocket_api().Refuse(FakeRequest("/ws-api/v3?timeUnit=MICROSECOND"));
  };
  auto rejected = handshake();
  ASSERT_TRUE(rejected.has_value());
  EXPECT_EQ(rejected->status, 503U);
  EXPECT_TRUE(rejected->body.contains(R"("leader":-1)")) << rejected->body;
  Lose(2);
  rejected = handshake();
  ASSERT_TRUE(rejected.has_value());
  EXPECT_EQ(rejected->status, 503U);
  EXPECT_TRUE(rejected->body.contains(R"("rest":"http://node-b:8082")")) << rejected->body;
  EXPECT_EQ(rejected->headers.back().second, "http://node-b:8082/ws-api/v3?timeUnit=MICROSECOND");
  Lead();
  EXPECT_FALSE(handshake().has_value());
  BinanceFixture alone;
  EXPECT_FALSE(alone.gateway->websocket_api().Refuse(FakeRequest("/ws-api/v3")).has_value());
}

TEST_F(RedirectTest, AWebSocketEndsWhenItsNodeNoLongerLeads) {
  Lead();
  const auto idle = fixture.Connect();
  const auto busy = fixture.Connect();
  fixture.HoldCommands(true);
  fixture.SendText(*busy, R"({"id":1,"method":"order.place","params":)" +
                              fixture.SignedParams({{"symbol", R"("BTCUSDT")"},
                                                    {"side", R"("BUY")"},
                                                    {"type", R"("LIMIT")"},
                                                    {"timeInForce", R"("GTC")"},
                                                    {"quantity", R"("1")"},
                                                    {"price", R"("100")"}},
                                                   fixture.maker) +
                              "}");
  Lose(2);
  EXPECT_EQ(idle->closed_with, 1012U);
  EXPECT_EQ(busy->closed_with, 0U) << "its request is still in flight";
  EXPECT_EQ(fixture.DropCommands(), 1U);
  fixture.BeginTerm(2, leadership.LastClosed(), 2);
  const std::string response = busy->Take();
  EXPECT_TRUE(response.starts_with(R"({"id":1,"status":503,"error":{"code":-1008,)")) << response;
  EXPECT_TRUE(response.contains(R"("leader":2)")) << response;
  for (int i = 0; i < 1'000 && busy->closed_with == 0; ++i) {
    fixture.WaitForTimer();
    fixture.Run();
  }
  EXPECT_EQ(busy->closed_with, 1012U);
  for (const auto* socket : {&idle, &busy}) {
    (*socket)->session->OnClosed();
  }
}

}  // namespace
}  // namespace lockstep
