// Placing, cancelling and amending orders over REST.
#include <gtest/gtest.h>

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "protocol/rules.h"
#include "testing/binance_api/gateway_fixture.h"
#include "testing/support/commands.h"

namespace lockstep {
namespace {

using enum HttpMethod;
constexpr std::string_view kOrder = "/api/v3/order";

TEST(BinanceOrders, ARestingOrderGetsAFullResponse) {
  BinanceFixture fixture;
  const TestResponse response = fixture.Signed(
      kPost, kOrder, LimitParameters("BUY", "0.5", "100.25", "&newClientOrderId=mine-1"),
      fixture.maker);
  EXPECT_EQ(response.status, 200U);
  EXPECT_EQ(response.body,
            R"({"symbol":"BTCUSDT","orderId":1,"orderListId":-1,"clientOrderId":"mine-1",)"
            R"("transactTime":1700000000000,"price":"100.25000000","origQty":"0.50000000",)"
            R"("executedQty":"0.00000000","origQuoteOrderQty":"0.00000000",)"
            R"("cummulativeQuoteQty":"0.00000000","status":"NEW","timeInForce":"GTC",)"
            R"("type":"LIMIT","side":"BUY","workingTime":1700000000000,"fills":[],)"
            R"("selfTradePreventionMode":"NONE"})");
  EXPECT_EQ(response.Header("X-MBX-ORDER-COUNT-10S"), "1");
  EXPECT_EQ(response.Header("X-MBX-ORDER-COUNT-1D"), "1");
  EXPECT_EQ(response.Header("X-MBX-USED-WEIGHT-1M"), "0");
}

TEST(BinanceOrders, AMarketOrderShowsItsFillsAndFees) {
  BinanceFixture fixture;
  fixture.Signed(kPost, kOrder, LimitParameters("SELL", "0.10000", "100.00"), fixture.maker);
  fixture.Signed(kPost, kOrder, LimitParameters("SELL", "0.10000", "101.00"), fixture.maker);
  const TestResponse response = fixture.Signed(
      kPost, kOrder, "symbol=BTCUSDT&side=BUY&type=MARKET&quantity=0.15&newClientOrderId=m",
      fixture.taker);
  EXPECT_EQ(response.body,
            R"({"symbol":"BTCUSDT","orderId":3,"orderListId":-1,"clientOrderId":"m",)"
            R"("transactTime":1700000000000,"price":"0.00000000","origQty":"0.15000000",)"
            R"("executedQty":"0.15000000","origQuoteOrderQty":"0.00000000",)"
            R"("cummulativeQuoteQty":"15.05000000","status":"FILLED","timeInForce":"GTC",)"
            R"("type":"MARKET","side":"BUY","workingTime":1700000000000,"fills":[)"
            R"({"price":"100.00000000","qty":"0.10000000","commission":"0.00010000",)"
            R"("commissionAsset":"BTC","tradeId":1},)"
            R"({"price":"101.00000000","qty":"0.05000000","commission":"0.00005000",)"
            R"("commissionAsset":"BTC","tradeId":2}],"selfTradePreventionMode":"NONE"})");
}

TEST(BinanceOrders, AckAndResultAreShorter) {
  BinanceFixture fixture;
  EXPECT_EQ(
      fixture
          .Signed(kPost, kOrder,
                  LimitParameters("BUY", "1", "50", "&newClientOrderId=a&newOrderRespType=ACK"),
                  fixture.maker)
          .body,
      R"({"symbol":"BTCUSDT","orderId":1,"orderListId":-1,"clientOrderId":"a",)"
      R"("transactTime":1700000000000})");
  const TestResponse maker = fixture.Signed(
      kPost, kOrder, "symbol=BTCUSDT&side=BUY&type=LIMIT_MAKER&quantity=1&price=50", fixture.maker);
  EXPECT_FALSE(maker.body.contains("status")) << maker.body;
  const TestResponse result = fixture.Signed(
      kPost, kOrder, LimitParameters("BUY", "1", "50", "&newOrderRespType=RESULT"), fixture.maker);
  EXPECT_TRUE(result.body.contains("status") && !result.body.contains("fills")) << result.body;
}

TEST(BinanceOrders, AnUnfilledRemainderExpiresWithAReason) {
  BinanceFixture fixture;
  fixture.Signed(kPost, kOrder, LimitParameters("SELL", "0.10000", "100.00"), fixture.maker);
  const TestResponse part = fixture.Signed(
      kPost, kOrder, "symbol=BTCUSDT&side=BUY&type=MARKET&quantity=1", fixture.taker);
  EXPECT_TRUE(part.body.contains(R"("status":"EXPIRED")")) << part.body;
  EXPECT_TRUE(part.body.contains(R"("expiryReason":"INSUFFICIENT_LIQUIDITY")")) << part.body;
  const TestResponse killed = fixture.Signed(
      kPost, kOrder, "symbol=BTCUSDT&side=BUY&type=LIMIT&timeInForce=FOK&quantity=1&price=100",
      fixture.taker);
  EXPECT_TRUE(killed.body.contains("UNFILLED_FOK_ORDER_EXPIRED")) << killed.body;
}

TEST(BinanceOrders, AnOrderEndedBySelfTradePreventionIsExpiredInMatch) {
  BinanceFixture fixture;
  fixture.Signed(kPost, kOrder, LimitParameters("SELL", "0.10000", "100.00"), fixture.maker);
  const TestResponse taker = fixture.Signed(
      kPost, kOrder,
      LimitParameters("BUY", "0.10000", "100.00", "&selfTradePreventionMode=EXPIRE_TAKER"),
      fixture.maker);
  EXPECT_TRUE(taker.body.contains(R"("status":"EXPIRED_IN_MATCH")")) << taker.body;
  EXPECT_TRUE(taker.body.contains(R"("preventedQuantity":"0.10000000")")) << taker.body;
  EXPECT_FALSE(taker.body.contains("expiryReason")) << taker.body;
}

TEST(BinanceOrders, IdenticalBytesAreADuplicate) {
  BinanceFixture fixture;
  const std::string text = fixture.Sign(LimitParameters("BUY", "0.5", "100.25"), fixture.maker);
  const TestResponse first = fixture.Send(kPost, kOrder, {}, text, fixture.maker.api_key);
  const TestResponse second = fixture.Send(kPost, kOrder, {}, text, fixture.maker.api_key);
  EXPECT_EQ(first.status, 200U);
  EXPECT_EQ(second.body, first.body);
  EXPECT_EQ(second.Header("X-MBX-ORDER-COUNT-10S"), "1");
  const TestResponse open =
      fixture.Signed(kGet, "/api/v3/openOrders", "symbol=BTCUSDT", fixture.maker);
  EXPECT_TRUE(open.body.contains(R"("orderId":1)"));
  EXPECT_FALSE(open.body.contains(R"("orderId":2)")) << open.body;
}

TEST(BinanceOrders, ADuplicateWaitsForTheOriginal) {
  BinanceFixture fixture;
  fixture.HoldCommands(true);
  const std::string text = fixture.Sign(LimitParameters("BUY", "0.5", "100.25"), fixture.maker);
  const auto first = fixture.Start(kPost, kOrder, {}, text, fixture.maker.api_key);
  const auto second = fixture.Start(kPost, kOrder, {}, text, fixture.maker.api_key);
  fixture.Run();
  EXPECT_EQ(first->status + second->status, 0U);
  fixture.HoldCommands(false);
  fixture.Run();
  EXPECT_EQ(first->status, 200U);
  EXPECT_EQ(second->body, first->body);
}

TEST(BinanceOrders, ADuplicateAfterARestartGetsTheOriginalResponse) {
  BinanceFixture fixture;
  fixture.Signed(kPost, kOrder, LimitParameters("SELL", "0.1", "100.00", "&newClientOrderId=s"),
                 fixture.maker);
  fixture.Signed(kPost, kOrder, LimitParameters("SELL", "0.1", "101.00"), fixture.maker);
  const std::string buy = fixture.Sign(LimitParameters("BUY", "0.2", "100.50"), fixture.taker);
  const std::string cancel = fixture.Sign("symbol=BTCUSDT&orderId=2", fixture.maker);
  const std::string first_rejection =
      fixture.Sign(LimitParameters("BUY", "9000", "5000.00"), fixture.taker);
  const TestResponse bought = fixture.Send(kPost, kOrder, {}, buy, fixture.taker.api_key);
  const TestResponse cancelled = fixture.Send(kDelete, kOrder, cancel, {}, fixture.maker.api_key);
  const TestResponse rejected =
      fixture.Send(kPost, kOrder, {}, first_rejection, fixture.taker.api_key);
  EXPECT_TRUE(bought.body.contains(R"("status":"PARTIALLY_FILLED")")) << bought.body;
  // The order changes after its response.
  fixture.Signed(kPost, kOrder, LimitParameters("SELL", "0.05", "100.00"), fixture.maker);

  fixture.RestartGateway();
  EXPECT_EQ(fixture.Send(kPost, kOrder, {}, buy, fixture.taker.api_key).body, bought.body);
  EXPECT_EQ(fixture.Send(kDelete, kOrder, cancel, {}, fixture.maker.api_key).body, cancelled.body);
  const TestResponse again =
      fixture.Send(kPost, kOrder, {}, first_rejection, fixture.taker.api_key);
  EXPECT_EQ(again.body, rejected.body);
  EXPECT_EQ(again.status, 400U);
}

TEST(BinanceOrders, ACancelReportsItsOwnIdAndTheOriginalId) {
  BinanceFixture fixture;
  fixture.Signed(kPost, kOrder, LimitParameters("BUY", "0.5", "100", "&newClientOrderId=mine"),
                 fixture.maker);
  const TestResponse response = fixture.Signed(
      kDelete, kOrder, "symbol=BTCUSDT&origClientOrderId=mine&newClientOrderId=bye", fixture.maker);
  EXPECT_EQ(response.body,
            R"({"symbol":"BTCUSDT","origClientOrderId":"mine","orderId":1,"orderListId":-1,)"
            R"("clientOrderId":"bye","transactTime":1700000000000,"price":"100.00000000",)"
            R"("origQty":"0.50000000","executedQty":"0.00000000",)"
            R"("origQuoteOrderQty":"0.00000000","cummulativeQuoteQty":"0.00000000",)"
            R"("status":"CANCELED","timeInForce":"GTC","type":"LIMIT","side":"BUY",)"
            R"("selfTradePreventionMode":"NONE"})");
  const TestResponse again =
      fixture.Signed(kDelete, kOrder, "symbol=BTCUSDT&orderId=1", fixture.maker);
  EXPECT_EQ(again.status, 400U);
  EXPECT_EQ(again.body, R"({"code":-2011,"msg":"Unknown order sent."})");
}

TEST(BinanceOrders, BothIdsOfACancelMustMatch) {
  BinanceFixture fixture;
  fixture.Signed(kPost, kOrder, LimitParameters("BUY", "0.5", "100", "&newClientOrderId=a"),
                 fixture.maker);
  fixture.Signed(kPost, kOrder, LimitParameters("BUY", "0.5", "100", "&newClientOrderId=b"),
                 fixture.maker);
  EXPECT_TRUE(
      fixture.Signed(kDelete, kOrder, "symbol=BTCUSDT&orderId=1&origClientOrderId=b", fixture.maker)
          .body.contains("-2039"));
  EXPECT_EQ(
      fixture.Signed(kDelete, kOrder, "symbol=BTCUSDT&orderId=1&origClientOrderId=a", fixture.maker)
          .status,
      200U);
}

TEST(BinanceOrders, ADuplicateCancelStaysRejectedAfterTheStatusChanges) {
  BinanceFixture fixture;
  fixture.Signed(kPost, kOrder, LimitParameters("BUY", "0.5", "100"), fixture.maker);
  const std::string restricted = "symbol=BTCUSDT&cancelRestrictions=ONLY_PARTIALLY_FILLED";
  const std::string cancel = fixture.Sign(restricted + "&orderId=1", fixture.maker);
  const std::string replace = fixture.Sign(
      restricted + "&cancelOrderId=1&cancelReplaceMode=STOP_ON_FAILURE&side=BUY&type=" +
          "LIMIT&timeInForce=GTC&quantity=0.5&price=99",
      fixture.maker);
  const std::string replace_path = std::string(kOrder) + "/cancelReplace";
  const auto send_both = [&] {
    return fixture.Send(kDelete, kOrder, cancel, {}, fixture.maker.api_key).body +
           fixture.Send(kPost, replace_path, replace, {}, fixture.maker.api_key).body;
  };
  const std::string first_rejection = send_both();
  EXPECT_TRUE(first_rejection.contains("cancel restrictions")) << first_rejection;
  fixture.Signed(kPost, kOrder, LimitParameters("SELL", "0.1", "100"), fixture.taker);
  EXPECT_EQ(send_both(), first_rejection);
  // Different bytes are a new request.
  EXPECT_EQ(
      fixture.Signed(kDelete, kOrder, restricted + "&recvWindow=4000&orderId=1", fixture.maker)
          .status,
      200U);
}

TEST(BinanceOrders, CancelRestrictionsCheckTheStatus) {
  BinanceFixture fixture;
  fixture.Signed(kPost, kOrder, LimitParameters("BUY", "0.5", "100"), fixture.maker);
  const TestResponse first_rejection = fixture.Signed(
      kDelete, kOrder, "symbol=BTCUSDT&orderId=1&cancelRestrictions=ONLY_PARTIALLY_FILLED",
      fixture.maker);
  EXPECT_EQ(first_rejection.body,
            R"({"code":-2011,"msg":"Order was not canceled due to cancel restrictions."})");
  EXPECT_EQ(fixture
                .Signed(kDelete, kOrder, "symbol=BTCUSDT&orderId=1&cancelRestrictions=ONLY_NEW",
                        fixture.maker)
                .status,
            200U);
}

TEST(BinanceOrders, CancelAllListsEachOrderAndFailsIfNoneIsOpen) {
  BinanceFixture fixture;
  fixture.Signed(kPost, kOrder, LimitParameters("BUY", "0.5", "100"), fixture.maker);
  fixture.Signed(kPost, kOrder, LimitParameters("BUY", "0.5", "99"), fixture.maker);
  const TestResponse all =
      fixture.Signed(kDelete, "/api/v3/openOrders", "symbol=BTCUSDT", fixture.maker);
  EXPECT_TRUE(all.body.starts_with("[{") && all.body.contains(R"("orderId":2)")) << all.body;
  const TestResponse none = fixture.Signed(kDelete, "/api/v3/openOrders",
                                           "symbol=BTCUSDT&recvWindow=6000", fixture.maker);
  EXPECT_EQ(none.body, R"({"code":-2011,"msg":"Unknown order sent."})");
}

TEST(BinanceOrders, AmendOnlyReducesAndUsesItsOwnFieldNames) {
  BinanceFixture fixture;
  fixture.Signed(kPost, kOrder, LimitParameters("BUY", "0.5", "100", "&newClientOrderId=old"),
                 fixture.maker);
  const TestResponse response =
      fixture.Signed(kPut, "/api/v3/order/amend/keepPriority",
                     "symbol=BTCUSDT&orderId=1&newQty=0.2&newClientOrderId=new", fixture.maker);
  EXPECT_EQ(response.body,
            R"({"transactTime":1700000000000,"executionId":2,"amendedOrder":{)"
            R"("symbol":"BTCUSDT","orderId":1,"orderListId":-1,"origClientOrderId":"old",)"
            R"("clientOrderId":"new","price":"100.00000000","qty":"0.20000000",)"
            R"("executedQty":"0.00000000","preventedQty":"0.00000000",)"
            R"("quoteOrderQty":"0.00000000","cumulativeQuoteQty":"0.00000000","status":"NEW",)"
            R"("timeInForce":"GTC","type":"LIMIT","side":"BUY","workingTime":1700000000000,)"
            R"("selfTradePreventionMode":"NONE"}})");
  const TestResponse more = fixture.Signed(kPut, "/api/v3/order/amend/keepPriority",
                                           "symbol=BTCUSDT&orderId=1&newQty=0.3", fixture.maker);
  EXPECT_EQ(more.body,
            R"({"code":-2038,"msg":"Order amend (quantity increase) is not supported."})");
}

TEST(BinanceOrders, TestPlacesNothing) {
  BinanceFixture fixture;
  EXPECT_EQ(
      fixture
          .Signed(kPost, "/api/v3/order/test", LimitParameters("BUY", "0.5", "100"), fixture.maker)
          .body,
      "{}");
  EXPECT_EQ(fixture
                .Signed(kPost, "/api/v3/order/test", LimitParameters("BUY", "0.00001", "1"),
                        fixture.maker)
                .body,
            R"({"code":-1013,"msg":"Filter failure: NOTIONAL"})");
  EXPECT_EQ(fixture.Signed(kGet, "/api/v3/openOrders", "", fixture.maker).body, "[]");
}

TEST(BinanceOrders, TestGetsTheErrorOfTheOrderButNeedsNoFunds) {
  BinanceFixture fixture;
  fixture.Apply(
      testing::Bytes(testing::ActivateRules{.rules = kNewestRules, .known_by_all = kNewestRules}));
  fixture.Signed(kPost, kOrder, LimitParameters("SELL", "1", "100", "&newClientOrderId=taken"),
                 fixture.maker);
  fixture.Signed(kPost, kOrder, LimitParameters("BUY", "0.5", "100"), fixture.taker);
  const auto send = [&](std::string_view path, const std::string& order) {
    return fixture.Signed(kPost, path, order, fixture.maker).body;
  };
  const std::string buy = "symbol=BTCUSDT&side=BUY&";
  for (const auto& [order, error] : std::vector<std::pair<std::string, std::string>>{
           {buy + "type=MARKET&quantity=0.00001", "NOTIONAL"},
           {buy + "type=LIMIT_MAKER&quantity=1&price=100", "immediately match"},
           {buy + "type=STOP_LOSS&quantity=1&stopPrice=90", "trigger immediately"},
           {buy + "type=LIMIT&timeInForce=GTC&quantity=1&pegPriceType=PRIMARY_PEG", "liquidity"},
           {LimitParameters("BUY", "1", "90", "&newClientOrderId=taken"), "Duplicate"}}) {
    EXPECT_TRUE(send("/api/v3/order/test", order).contains(error)) << order;
    EXPECT_EQ(send("/api/v3/order/test", order), send(kOrder, order));
  }
  const std::string too_large = LimitParameters("BUY", "9000", "400");
  EXPECT_TRUE(send(kOrder, too_large).contains("insufficient balance"));
  EXPECT_EQ(send("/api/v3/order/test", too_large), "{}");
}

TEST(BinanceOrders, GeneratedClientOrderIdsDiffer) {
  BinanceFixture fixture;
  const auto id_of = [](const std::string& body) {
    const std::size_t at = body.find("clientOrderId") + 16;
    return body.substr(at, body.find('"', at) - at);
  };
  const std::string one = id_of(
      fixture.Signed(kPost, kOrder, LimitParameters("BUY", "0.5", "100"), fixture.maker).body);
  const std::string two = id_of(
      fixture.Signed(kPost, kOrder, LimitParameters("BUY", "0.5", "101"), fixture.maker).body);
  EXPECT_EQ(one.size(), 22U);
  EXPECT_NE(one, two);
}

}  // namespace
}  // namespace lockstep
