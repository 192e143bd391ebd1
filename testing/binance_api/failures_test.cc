// Storage failures, full rings and exceeded rate limits.
#include <gtest/gtest.h>

#include <string>

#include "base/time_units.h"
#include "testing/binance_api/gateway_fixture.h"

namespace lockstep {
namespace {

using enum HttpMethod;
constexpr std::string_view kDoomedOrder = "/api/v3/order";
constexpr std::string_view kBusy =
    R"({"code":-1008,"msg":"Server is currently overloaded with other requests. )"
    R"(Please try again in a few minutes."})";

std::string Limit(const std::string& price) {
  return "symbol=BTCUSDT&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=" + price;
}

TEST(BinanceFailures, AStorageFailureRejectsNewOrdersAndHoldsThoseInFlight) {
  BinanceFixture fixture;
  fixture.HoldCommands(true);
  const std::string text = fixture.Sign(Limit("100"), fixture.maker);
  const auto in_flight = fixture.Start(kPost, kDoomedOrder, {}, text, fixture.maker.api_key);
  fixture.gateway->SetRefusal(TradingRefusal::kStorageFailed);
  fixture.Run();
  const TestResponse rejected = fixture.Signed(kPost, kDoomedOrder, Limit("101"), fixture.maker);
  EXPECT_EQ(rejected.status, 503U);
  EXPECT_EQ(rejected.body, kBusy);
  EXPECT_EQ(fixture.Send(HttpMethod::kGet, "/sapi/v1/system/status", "").body,
            R"({"status":1,"msg":"system_maintenance"})");
  EXPECT_EQ(in_flight->status, 0U) << "held until the result is known";
  fixture.clock.AdvanceNs(901 * kNsPerMs);
  fixture.RunUntilResponse(*in_flight);
  EXPECT_EQ(in_flight->status, 503U);
  EXPECT_EQ(in_flight->body,
            R"({"code":-1007,"msg":"Timeout waiting for response from backend server. Send status )"
            R"(unknown; execution status unknown."})");
  // The order executed after all. The client resends the request and gets the result.
  fixture.HoldCommands(false);
  fixture.gateway->SetRefusal(TradingRefusal::kNone);
  fixture.Run();
  const TestResponse again = fixture.Send(kPost, kDoomedOrder, {}, text, fixture.maker.api_key);
  EXPECT_EQ(again.status, 200U);
  EXPECT_TRUE(again.body.contains(R"("orderId":1)")) << again.body;
}

TEST(BinanceFailures, AResultDuringTheHoldIsDelivered) {
  BinanceFixture fixture;
  fixture.HoldCommands(true);
  const auto in_flight = fixture.Start(
      kPost, kDoomedOrder, {}, fixture.Sign(Limit("100"), fixture.maker), fixture.maker.api_key);
  fixture.gateway->SetRefusal(TradingRefusal::kStorageFailed);
  fixture.Run();
  fixture.HoldCommands(false);
  fixture.Run();
  EXPECT_EQ(in_flight->status, 200U);
}

TEST(BinanceFailures, AFullRingRejectsAnOrderWithoutCountingIt) {
  BinanceGatewayConfig config;
  config.orders.max_in_flight = 1;
  BinanceFixture fixture(config);
  fixture.HoldCommands(true);
  const auto first = fixture.Start(
      kPost, kDoomedOrder, {}, fixture.Sign(Limit("100"), fixture.maker), fixture.maker.api_key);
  const TestResponse second = fixture.Signed(kPost, kDoomedOrder, Limit("101"), fixture.maker);
  EXPECT_EQ(second.status, 503U);
  EXPECT_EQ(second.body, kBusy);
  fixture.HoldCommands(false);
  fixture.Run();
  EXPECT_EQ(first->Header("X-MBX-ORDER-COUNT-10S"), "1");
}

TEST(BinanceFailures, WaitingMarketQueriesAreLimited) {
  BinanceGatewayConfig config;
  config.rate_limits.weight_per_minute = 0;
  BinanceFixture fixture(config, {}, nullptr, nullptr, 1);
  const auto ask = [&] { return fixture.Start(kGet, "/api/v3/depth", "symbol=BTCUSDT", {}, {}); };
  for (int i = 0; i < 4'096; ++i) {
    ASSERT_EQ(ask()->status, 0U);
  }
  EXPECT_EQ(ask()->body, kBusy);
  fixture.Run();
  EXPECT_EQ(fixture.Send(kGet, "/api/v3/depth", "symbol=BTCUSDT").status, 200U);
}

TEST(BinanceFailures, WeightIsLimitedPerAddress) {
  BinanceGatewayConfig config;
  config.rate_limits.weight_per_minute = 45;
  BinanceFixture fixture(config);
  EXPECT_EQ(fixture.Send(kGet, "/api/v3/exchangeInfo", "").Header("X-MBX-USED-WEIGHT-1M"), "20");
  EXPECT_EQ(fixture.Send(kGet, "/api/v3/exchangeInfo", "").Header("X-MBX-USED-WEIGHT-1M"), "40");
  const TestResponse over = fixture.Send(kGet, "/api/v3/exchangeInfo", "");
  EXPECT_EQ(over.status, 429U);
  EXPECT_TRUE(over.body.starts_with(R"({"code":-1003,"msg":"Too much request weight used; current )"
                                    R"(limit is 45 request weight per 1 MINUTE.)"))
      << over.body;
  const int wait_s = std::stoi(over.Header("Retry-After"));
  EXPECT_GT(wait_s, 0);
  EXPECT_LE(wait_s, 60);
  // Orders have no weight.
  EXPECT_EQ(fixture.Signed(kPost, kDoomedOrder, Limit("100"), fixture.maker).status, 200U);
  fixture.clock.AdvanceNs(wait_s * 1'000 * kNsPerMs);
  EXPECT_EQ(fixture.Send(kGet, "/api/v3/exchangeInfo", "").status, 200U);
}

// An order has no weight, but a client that guesses keys must still hit a limit.
TEST(BinanceFailures, BadCredentialsCountAgainstTheAddress) {
  BinanceGatewayConfig config;
  config.rate_limits.weight_per_minute = 3;
  config.rate_limits.refusals_before_ban = 2;
  BinanceFixture fixture(config);
  TestKey wrong = fixture.maker;
  wrong.secret += "x";
  EXPECT_EQ(fixture.Signed(kPost, kDoomedOrder, Limit("100"), fixture.maker).status, 200U);
  EXPECT_EQ(fixture.Signed(kPost, kDoomedOrder, Limit("100"), wrong).status, 400U);
  EXPECT_EQ(fixture.Signed(kPost, kDoomedOrder, Limit("100"), fixture.unknown).status, 401U);
  EXPECT_EQ(fixture.Send(kPost, kDoomedOrder, {}, Limit("100"), "Bearer x").status, 401U);
  // The address is now over the limit, and two more requests get it banned.
  EXPECT_EQ(fixture.Signed(kPost, kDoomedOrder, Limit("101"), wrong).status, 400U);
  EXPECT_EQ(fixture.Signed(kPost, kDoomedOrder, Limit("102"), wrong).status, 400U);
  EXPECT_EQ(fixture.Signed(kPost, kDoomedOrder, Limit("103"), fixture.maker).status, 418U);
  // Requests to the admin API and the Auth service count too, whatever their result.
  BinanceFixture other(config);
  for (int i = 0; i < 3; ++i) {
    EXPECT_EQ(other.Send(kGet, "/admin/v1/symbols", "").status, 401U);
  }
  EXPECT_EQ(other.Send(kGet, "/auth/v1/refresh", "").status, 429U);
}

TEST(BinanceFailures, AnAddressThatIgnores429IsBanned) {
  BinanceGatewayConfig config;
  config.rate_limits.weight_per_minute = 1;
  config.rate_limits.refusals_before_ban = 5;
  BinanceFixture fixture(config);
  const auto socket = fixture.Connect();  // the fixture gives sockets a different address
  const auto ping = [&fixture] { return fixture.Send(kGet, "/api/v3/ping", ""); };
  EXPECT_EQ(ping().status, 200U);
  for (int i = 0; i < 4; ++i) {
    EXPECT_EQ(ping().status, 429U);
  }
  const TestResponse banned = ping();
  EXPECT_EQ(banned.status, 418U);
  EXPECT_EQ(banned.Header("Retry-After"), "120");
  EXPECT_EQ(banned.body,
            R"({"code":-1003,"msg":"Way too much request weight used; IP banned until )"
            R"(1700000120000. Please use WebSocket Streams for live updates to avoid bans."})");
  // The ban covers every path, and further requests do not change it.
  EXPECT_EQ(fixture.Signed(kPost, kDoomedOrder, Limit("100"), fixture.maker).status, 418U);
  for (const char* path : {"/admin/v1/symbols", "/node/v1/revocation", "/auth/v1/refresh",
                           "/.well-known/jwks.json", "/metrics", "/ws", "/stream", "/sbe", "/"}) {
    EXPECT_EQ(fixture.Send(kGet, path, "").status, 418U) << path;
  }
  fixture.clock.AdvanceNs(119'500 * kNsPerMs);
  EXPECT_EQ(ping().Header("Retry-After"), "1");
  EXPECT_EQ(fixture.Connect()->rejected_with, 418U);
  fixture.SendText(*socket, R"({"id":1,"method":"ping"})");
  EXPECT_TRUE(socket->Take().contains(R"("status":200)"));
  for (int i = 0; i < 5; ++i) {
    fixture.SendText(*socket, R"({"id":1,"method":"ping"})");
  }
  EXPECT_TRUE(socket->texts.back().contains(R"("status":418,"error":{"code":-1003,)"));
  EXPECT_TRUE(socket->texts.back().contains(R"("retryAfter":)"));
  fixture.clock.AdvanceNs(500 * kNsPerMs);
  EXPECT_EQ(ping().status, 200U);
}

TEST(BinanceFailures, OrdersAreLimitedPerAccount) {
  BinanceGatewayConfig config;
  config.rate_limits.orders_per_10_seconds = 2;
  BinanceFixture fixture(config);
  EXPECT_EQ(fixture.Signed(kPost, kDoomedOrder, Limit("100"), fixture.maker)
                .Header("X-MBX-ORDER-COUNT-10S"),
            "1");
  // An order that the engine rejects does not count.
  EXPECT_EQ(fixture.Signed(kPost, kDoomedOrder, Limit("0.01"), fixture.maker).status, 400U);
  EXPECT_EQ(fixture.Signed(kPost, kDoomedOrder, Limit("101"), fixture.maker)
                .Header("X-MBX-ORDER-COUNT-10S"),
            "2");
  const TestResponse over = fixture.Signed(kPost, kDoomedOrder, Limit("102"), fixture.maker);
  EXPECT_EQ(over.status, 429U);
  EXPECT_EQ(
      over.body,
      R"({"code":-1015,"msg":"Too many new orders; current limit is 2 orders per 10 SECOND."})");
  EXPECT_FALSE(over.Header("Retry-After").empty());
  EXPECT_EQ(fixture.Signed(kPost, kDoomedOrder, Limit("102"), fixture.taker).status, 200U);
  EXPECT_EQ(
      fixture.Signed(kGet, "/api/v3/rateLimit/order", "", fixture.maker).body,
      R"([{"rateLimitType":"ORDERS","interval":"SECOND","intervalNum":10,"limit":2,"count":2},)"
      R"({"rateLimitType":"ORDERS","interval":"DAY","intervalNum":1,"limit":200000000,)"
      R"("count":2}])");
  fixture.clock.AdvanceNs(10'000 * kNsPerMs);
  EXPECT_EQ(fixture.Signed(kPost, kDoomedOrder, Limit("103"), fixture.maker).status, 200U);
}

TEST(BinanceFailures, AnEvictedResponseIsRebuiltFromHistory) {
  BinanceGatewayConfig config;
  config.orders.response_bytes = 3'000;
  BinanceFixture fixture(config);
  const std::string first = fixture.Sign(Limit("100"), fixture.maker);
  const TestResponse response = fixture.Send(kPost, kDoomedOrder, {}, first, fixture.maker.api_key);
  for (int i = 0; i < 10; ++i) {
    fixture.Signed(kPost, kDoomedOrder, Limit(std::to_string(50 + i)), fixture.maker);
  }
  // The gateway has evicted the response, but the engine remembers the request, and history has the
  // rest.
  EXPECT_EQ(fixture.Send(kPost, kDoomedOrder, {}, first, fixture.maker.api_key).body,
            response.body);
}

TEST(BinanceFailures, IncompleteHistoryIsAnErrorRatherThanAShorterList) {
  BinanceFixture fixture;
  fixture.Signed(kPost, kDoomedOrder, Limit("100"), fixture.maker);
  fixture.FailHistory();
  for (const char* path : {"/api/v3/openOrders", "/api/v3/allOrders", "/api/v3/myTrades"}) {
    const TestResponse response = fixture.Signed(kGet, path, "symbol=BTCUSDT", fixture.maker);
    EXPECT_EQ(response.status, 503U) << path;
    EXPECT_EQ(response.body,
              R"({"code":-1001,"msg":"Internal error; unable to process your request. )"
              R"(Please try again."})");
  }
  EXPECT_EQ(fixture.Signed(kPost, kDoomedOrder, Limit("101"), fixture.maker).status, 200U)
      << "trading must not wait for history";
}

TEST(BinanceFailures, ShutdownCompletesOrdersInFlight) {
  BinanceFixture fixture;
  const auto order = fixture.Start(
      kPost, kDoomedOrder, {}, fixture.Sign(Limit("100"), fixture.maker), fixture.maker.api_key);
  fixture.gateway->SetRefusal(TradingRefusal::kShuttingDown);
  fixture.Run();
  EXPECT_EQ(order->status, 200U);
  const TestResponse late = fixture.Signed(kPost, kDoomedOrder, Limit("101"), fixture.maker);
  EXPECT_EQ(late.status, 503U);
  EXPECT_EQ(late.body, R"({"code":-1016,"msg":"This service is no longer available."})");
}

}  // namespace
}  // namespace lockstep
