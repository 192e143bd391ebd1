// The WebSocket API and the user data stream.
#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <tuple>
#include <vector>

#include "testing/binance_api/gateway_fixture.h"

namespace lockstep {
namespace {

using enum HttpMethod;
constexpr std::string_view kSocketOrder = "/api/v3/order";

std::string Call(const std::string& id, const std::string& method, const std::string& params) {
  return "{\"id\":" + id + ",\"method\":\"" + method + "\",\"params\":" + params + "}";
}

TEST(BinanceWebSocket, EchoesEveryKindOfId) {
  BinanceFixture fixture;
  const auto socket = fixture.Connect("returnRateLimits=false");
  for (const std::string id : {"1", "\"abc\"", "null", "18446744073709551615", "\"q\\\"q\""}) {
    fixture.SendText(*socket, Call(id, "ping", "{}"));
    EXPECT_EQ(socket->Take(), "{\"id\":" + id + ",\"status\":200,\"result\":{}}");
  }
  fixture.SendText(*socket, R"({"id":7,"method":"v3/time"})");
  EXPECT_EQ(socket->Take(), R"({"id":7,"status":200,"result":{"serverTime":1700000000000}})");
}

TEST(BinanceWebSocket, ReturnsRateLimitsUnlessDisabled) {
  BinanceFixture fixture;
  const auto socket = fixture.Connect();
  fixture.SendText(*socket, Call("1", "ping", "{}"));
  EXPECT_EQ(socket->Take(),
            R"({"id":1,"status":200,"result":{},"rateLimits":[{"rateLimitType":"REQUEST_WEIGHT",)"
            R"("interval":"MINUTE","intervalNum":1,"limit":6000,"count":1}]})");
  fixture.SendText(*socket, Call("2", "ping", R"({"returnRateLimits":false})"));
  EXPECT_EQ(socket->Take(), R"({"id":2,"status":200,"result":{}})");
}

TEST(BinanceWebSocket, AnInvalidRequestGetsAnErrorAndKeepsTheConnection) {
  BinanceFixture fixture;
  const auto socket = fixture.Connect("returnRateLimits=false");
  const std::string invalid =
      R"("status":400,"error":{"code":-1135,"msg":"Invalid JSON Request"}})";
  for (const std::string text :
       {"", "no", "{", "[]", "{}", R"({"id":{},"method":"ping"})",
        R"({"method":"ping","params":[]})", R"({"method":"ping","params":{"a":{"b":1}}})",
        R"({"method":"ping","params":{"a":1,"a":2}})", R"({"method":5})"}) {
    fixture.SendText(*socket, text);
    EXPECT_EQ(socket->Take(), "{\"id\":null," + invalid) << text;
  }
  fixture.SendText(*socket, R"({"id":3,"method":"order.guess"})");
  EXPECT_EQ(
      socket->Take(),
      R"({"id":3,"status":400,"error":{"code":-1020,"msg":"This operation is not supported."}})");
  fixture.SendText(*socket, std::string(100'000, '['));
  EXPECT_EQ(socket->Take(), "{\"id\":null," + invalid);
}

TEST(BinanceWebSocket, PlacesAndCancelsOrdersLikeRest) {
  BinanceFixture fixture;
  const auto socket = fixture.Connect("returnRateLimits=false");
  // Numbers and booleans are signed exactly as they are written.
  fixture.SendText(*socket, Call("\"o\"", "order.place",
                                 fixture.SignedParams({{"symbol", "\"BTCUSDT\""},
                                                       {"side", "\"BUY\""},
                                                       {"type", "\"LIMIT\""},
                                                       {"timeInForce", "\"GTC\""},
                                                       {"quantity", "0.50"},
                                                       {"price", "\"100.25\""},
                                                       {"newClientOrderId", "\"ws\""},
                                                       {"newOrderRespType", "\"ACK\""},
                                                       {"returnRateLimits", "false"},
                                                       {"recvWindow", "10000"}},
                                                      fixture.maker)));
  EXPECT_EQ(socket->Take(),
            R"({"id":"o","status":200,"result":{"symbol":"BTCUSDT","orderId":1,"orderListId":-1,)"
            R"("clientOrderId":"ws","transactTime":1700000000000}})");
  fixture.SendText(*socket, Call("2", "order.status",
                                 fixture.SignedParams({{"symbol", "\"BTCUSDT\""}, {"orderId", "1"}},
                                                      fixture.maker)));
  EXPECT_TRUE(socket->Take().contains(R"("status":"NEW")"));
  fixture.SendText(*socket, Call("3", "order.cancel",
                                 fixture.SignedParams({{"symbol", "\"BTCUSDT\""}, {"orderId", "1"}},
                                                      fixture.maker)));
  EXPECT_TRUE(socket->Take().contains(R"("status":"CANCELED")"));
  fixture.SendText(*socket, Call("4", "account.status", fixture.SignedParams({}, fixture.maker)));
  EXPECT_TRUE(socket->Take().contains(R"("asset":"BTC")"));
  const TestKey wrong{fixture.maker.api_key, "wrong"};
  fixture.SendText(*socket, Call("5", "account.status", fixture.SignedParams({}, wrong)));
  EXPECT_EQ(
      socket->Take(),
      R"({"id":5,"status":400,"error":{"code":-1022,"msg":"Signature for this request is not )"
      R"(valid."}})");
}

// The text of each value is signed, not its meaning.
TEST(BinanceWebSocket, AnyChangeInvalidatesTheSignature) {
  BinanceFixture fixture;
  const auto socket = fixture.Connect("returnRateLimits=false");
  const std::string params = fixture.SignedParams({{"symbol", "\"BTCUSDT\""},
                                                   {"side", "\"BUY\""},
                                                   {"type", "\"LIMIT\""},
                                                   {"timeInForce", "\"GTC\""},
                                                   {"quantity", "0.50"},
                                                   {"price", "\"100.25\""}},
                                                  fixture.maker);
  const auto place = [&](const std::string& sent) {
    fixture.SendText(*socket, Call("1", "order.place", sent));
    return socket->Take();
  };
  const struct {
    std::string what;
    std::string from;
    std::string to;
  } changes[] = {
      {"a value changed", "100.25", "100.26"},
      {"an equivalent number", "0.50", "0.5"},
      {"a string sent as an equivalent number", "\"100.25\"", "100.250"},
      {"a name changed", "\"price\"", "\"stopPrice\""},
      {"something left out", R"("timeInForce":"GTC",)", ""},
      {"something added", "{", R"({"newClientOrderId":"a",)"},
      {"another account's key", fixture.maker.api_key, fixture.taker.api_key},
  };
  for (const auto& [what, from, to] : changes) {
    std::string changed = params;
    ASSERT_NE(changed.find(from), std::string::npos) << what;
    changed.replace(changed.find(from), from.size(), to);
    EXPECT_TRUE(place(changed).contains(R"("code":-1022)")) << what;
  }
  EXPECT_TRUE(place(params).contains(R"("orderId":1,)"))
      << "no rejected request may have an effect";
}

TEST(BinanceWebSocket, DropsResponsesForAClosedConnection) {
  BinanceFixture fixture;
  auto socket = fixture.Connect();
  fixture.HoldCommands(true);
  fixture.SendText(*socket, Call("1", "order.place",
                                 fixture.SignedParams({{"symbol", "\"BTCUSDT\""},
                                                       {"side", "\"BUY\""},
                                                       {"type", "\"LIMIT\""},
                                                       {"timeInForce", "\"GTC\""},
                                                       {"quantity", "1"},
                                                       {"price", "100"}},
                                                      fixture.maker)));
  socket->session->OnClosed();
  socket.reset();
  fixture.HoldCommands(false);
  fixture.Run();
  EXPECT_TRUE(fixture.Signed(HttpMethod::kGet, "/api/v3/openOrders", "", fixture.maker)
                  .body.contains(R"("orderId":1)"));
}

std::unique_ptr<TestSocket> Subscribed(BinanceFixture& fixture, const TestKey& key) {
  auto socket = fixture.Connect("returnRateLimits=false");
  fixture.SendText(*socket,
                   Call("1", "userDataStream.subscribe.signature", fixture.SignedParams({}, key)));
  EXPECT_EQ(socket->Take(), R"({"id":1,"status":200,"result":{"subscriptionId":0}})");
  return socket;
}

TEST(BinanceUserStream, OrderLifecycle) {
  BinanceFixture fixture;
  const auto socket = Subscribed(fixture, fixture.maker);
  fixture.Signed(kPost, kSocketOrder,
                 LimitParameters("SELL", "0.5", "100", "&newClientOrderId=mine"), fixture.maker);
  EXPECT_EQ(socket->Take(),
            R"({"subscriptionId":0,"event":{"e":"executionReport","E":1700000000000,"s":"BTCUSDT",)"
            R"("c":"mine","S":"SELL","o":"LIMIT","f":"GTC","q":"0.50000000","p":"100.00000000",)"
            R"("P":"0.00000000","F":"0.00000000","g":-1,"C":"","x":"NEW","X":"NEW","r":"NONE",)"
            R"("i":1,"l":"0.00000000","z":"0.00000000","L":"0.00000000","n":"0","N":null,)"
            R"("T":1700000000000,"t":-1,"I":1,"w":true,"m":false,"M":false,"O":1700000000000,)"
            R"("Z":"0.00000000","Y":"0.00000000","Q":"0.00000000","W":1700000000000,"V":"NONE"}})");
  EXPECT_EQ(socket->Take(),
            R"({"subscriptionId":0,"event":{"e":"outboundAccountPosition","E":1700000000000,)"
            R"("u":1700000000000,"B":[{"a":"USDT","f":"1000000.00000000","l":"0.00000000"},)"
            R"({"a":"BTC","f":"99.50000000","l":"0.50000000"}]}})");
  fixture.Signed(kPost, kSocketOrder, LimitParameters("BUY", "0.2", "100"), fixture.taker);
  const std::string trade = socket->Take();
  EXPECT_TRUE(trade.contains(R"("x":"TRADE","X":"PARTIALLY_FILLED")")) << trade;
  EXPECT_TRUE(trade.contains(R"("l":"0.20000000","z":"0.20000000","L":"100.00000000",)"
                             R"("n":"0.02000000","N":"USDT")"))
      << trade;
  EXPECT_TRUE(trade.contains(R"("t":1,)") && trade.contains(R"("m":true)")) << trade;
  EXPECT_TRUE(socket->Take().contains("outboundAccountPosition"));
  fixture.Signed(kDelete, kSocketOrder, "symbol=BTCUSDT&orderId=1&newClientOrderId=bye",
                 fixture.maker);
  const std::string cancel = socket->Take();
  EXPECT_TRUE(cancel.contains(R"("c":"bye",)") && cancel.contains(R"("C":"mine","x":"CANCELED")"))
      << cancel;
  EXPECT_TRUE(socket->Take().contains("outboundAccountPosition"));
  EXPECT_EQ(socket->Take(), "");
}

TEST(BinanceUserStream, PreventedQuantityHasItsOwnFields) {
  BinanceFixture fixture;
  fixture.Signed(kPost, kSocketOrder, LimitParameters("SELL", "0.5", "100"), fixture.maker);
  const auto socket = Subscribed(fixture, fixture.maker);
  fixture.Signed(kPost, kSocketOrder,
                 LimitParameters("BUY", "0.3", "100", "&selfTradePreventionMode=EXPIRE_TAKER"),
                 fixture.maker);
  EXPECT_TRUE(socket->Take().contains(R"("x":"NEW")"));
  const std::string prevented = socket->Take();
  EXPECT_TRUE(prevented.contains(R"("x":"TRADE_PREVENTION","X":"EXPIRED_IN_MATCH")")) << prevented;
  EXPECT_TRUE(prevented.contains(R"("l":"0.00000000")")) << prevented;
  EXPECT_TRUE(prevented.contains(
      R"("A":"0.30000000","B":"0.30000000","U":1,"Cs":"BTCUSDT","pl":"0.30000000",)"
      R"("pL":"100.00000000","pY":"30.00000000")"))
      << prevented;
}

TEST(BinanceUserStream, DepositsAreBalanceUpdates) {
  BinanceFixture fixture;
  const auto socket = Subscribed(fixture, fixture.maker);
  fixture.Apply(fixture.commands.Deposit(1, 1, 150'000'000, 1, 100));
  EXPECT_EQ(socket->Take(),
            R"({"subscriptionId":0,"event":{"e":"balanceUpdate","E":1700000000000,"a":"USDT",)"
            R"("d":"1.50000000","T":1700000000000}})");
  EXPECT_TRUE(socket->Take().contains("outboundAccountPosition"));
}

TEST(BinanceUserStream, AllowsOneSubscriptionPerAccountUntilUnsubscribe) {
  BinanceFixture fixture;
  const auto socket = Subscribed(fixture, fixture.maker);
  fixture.SendText(*socket, Call("2", "userDataStream.subscribe.signature",
                                 fixture.SignedParams({}, fixture.maker)));
  EXPECT_EQ(socket->Take(),
            R"({"id":2,"status":400,"error":{"code":-2035,"msg":"User Data Stream subscription )"
            R"(already active."}})");
  fixture.SendText(*socket, Call("3", "userDataStream.subscribe.signature",
                                 fixture.SignedParams({}, fixture.taker)));
  EXPECT_EQ(socket->Take(), R"({"id":3,"status":200,"result":{"subscriptionId":1}})");
  fixture.SendText(*socket, Call("4", "session.subscriptions", "{}"));
  EXPECT_EQ(socket->Take(),
            R"({"id":4,"status":200,"result":[{"subscriptionId":0},{"subscriptionId":1}]})");
  fixture.SendText(*socket, Call("5", "userDataStream.unsubscribe", R"({"subscriptionId":9})"));
  EXPECT_TRUE(socket->Take().contains("-2036"));
  fixture.SendText(*socket, Call("6", "userDataStream.unsubscribe", R"({"subscriptionId":0})"));
  EXPECT_EQ(socket->Take(), R"({"id":6,"status":200,"result":{}})");
  EXPECT_TRUE(
      socket->Take().contains(R"({"subscriptionId":0,"event":{"e":"eventStreamTerminated")"));
  fixture.Signed(kPost, kSocketOrder, LimitParameters("SELL", "0.5", "100"), fixture.maker);
  EXPECT_EQ(socket->Take(), "");
  fixture.Signed(kPost, kSocketOrder, LimitParameters("SELL", "0.5", "100"), fixture.taker);
  EXPECT_TRUE(socket->Take().starts_with(R"({"subscriptionId":1,)"));
}

TEST(BinanceUserStream, AdminRequestsWorkWhileStreamsOpenAndClose) {
  BinanceFixture fixture;
  const auto expect_responses = [&fixture](const std::string& when) {
    for (const auto& [method, path, parameters] :
         {std::tuple(kPost, "/admin/v1/deposit",
                     "accountId=2&asset=USDT&amount=1&source=1&number=9"),
          std::tuple(HttpMethod::kGet, "/admin/v1/account", "accountId=2")}) {
      fixture.clock.AdvanceNs(1'000'000);  // a different request
      const std::string text = fixture.Sign(parameters, fixture.admin);
      const bool is_action = method == kPost;
      const auto response = fixture.Start(method, path, is_action ? "" : text,
                                          is_action ? text : "", fixture.admin.api_key);
      for (int i = 0; i < 100 && response->status == 0; ++i) {
        fixture.Run();
        fixture.WaitForTimer();
      }
      EXPECT_EQ(response->status, 200U) << path << " " << when;
    }
  };
  std::vector<std::unique_ptr<TestSocket>> sockets;
  for (int i = 0; i < 3; ++i) {
    sockets.push_back(Subscribed(fixture, fixture.maker));
    sockets.push_back(Subscribed(fixture, fixture.taker));
  }
  expect_responses("while the streams are open");
  for (const auto& socket : sockets) {
    socket->session->OnClosed();
  }
  sockets.clear();
  fixture.Run();
  expect_responses("after the streams have closed");
}

TEST(BinanceUserStream, ARevokedKeyEndsItsStream) {
  BinanceFixture fixture;
  const auto socket = Subscribed(fixture, fixture.maker);
  fixture.keys.Add(fixture.maker, AccountId(1), kPermissionRead | kPermissionTrade, false);
  for (int i = 0; i < 100 && socket->texts.empty(); ++i) {
    fixture.WaitForTimer();
  }
  EXPECT_TRUE(socket->Take().contains("eventStreamTerminated"));
  fixture.Apply(fixture.commands.Deposit(1, 1, 1, 1, 100));
  EXPECT_EQ(socket->Take(), "");
}

}  // namespace
}  // namespace lockstep
