// Order lists over REST: requests, responses, and how the orders affect each other.
#include <gtest/gtest.h>

#include <string>

#include "protocol/rules.h"
#include "testing/binance_api/gateway_fixture.h"
#include "testing/support/commands.h"

namespace lockstep {
namespace {

using enum HttpMethod;
const std::string kSell = "symbol=BTCUSDT&side=SELL&quantity=0.5";
const std::string kProfit = "&aboveType=LIMIT_MAKER&abovePrice=110&aboveClientOrderId=profit";
const std::string kLoss =
    "&belowType=STOP_LOSS_LIMIT&belowStopPrice=95&belowPrice=94&belowTimeInForce=GTC"
    "&belowClientOrderId=loss";

class BinanceLists : public ::testing::Test {
 protected:
  BinanceLists() {
    fixture_.Apply(testing::Bytes(
        testing::ActivateRules{.rules = kRulesOfLists, .known_by_all = kRulesOfLists}));
    TradeAt("100");
  }
  void TradeAt(const std::string& price) {
    fixture_.Signed(kPost, "/api/v3/order", LimitParameters("SELL", "0.1", price), fixture_.maker);
    fixture_.Signed(kPost, "/api/v3/order", LimitParameters("BUY", "0.1", price), fixture_.taker);
  }
  std::string Send(HttpMethod method, const std::string& path, const std::string& parameters) {
    return fixture_.Signed(method, "/api/v3/" + path, parameters, fixture_.maker).body;
  }
  std::string StatusOf(const std::string& client_id) {
    const std::string order = Send(kGet, "order", "symbol=BTCUSDT&origClientOrderId=" + client_id);
    const std::size_t at = order.find(R"("status":")") + 10;
    return order.substr(at, order.find('"', at) - at);
  }

  BinanceFixture fixture_;
};

TEST_F(BinanceLists, OneOrderCancelsTheOther) {
  const std::string placed =
      Send(kPost, "orderList/oco", kSell + kProfit + kLoss + "&listClientOrderId=pair");
  const std::string list =
      R"({"orderListId":1700000000000000,"contingencyType":"OCO",)"
      R"("listStatusType":"EXEC_STARTED","listOrderStatus":"EXECUTING","listClientOrderId":"pair",)"
      R"("transactionTime":1700000000000,"symbol":"BTCUSDT","orders":[)"
      R"({"symbol":"BTCUSDT","orderId":3,"clientOrderId":"loss"},)"
      R"({"symbol":"BTCUSDT","orderId":4,"clientOrderId":"profit"}])";
  EXPECT_EQ(placed.substr(0, list.size()), list) << placed;
  EXPECT_TRUE(placed.contains(R"("orderReports":[{"symbol":"BTCUSDT","orderId":3,)"
                              R"("orderListId":1700000000000000,)"))
      << placed;
  EXPECT_EQ(Send(kGet, "orderList", "origClientOrderId=pair"), list + "}");
  EXPECT_EQ(Send(kGet, "openOrderList", ""), "[" + list + "}]");

  fixture_.Signed(kPost, "/api/v3/order", LimitParameters("BUY", "0.2", "110"), fixture_.taker);
  EXPECT_EQ(StatusOf("loss"), "EXPIRED");
  EXPECT_EQ(StatusOf("profit"), "PARTIALLY_FILLED");
  const std::string cancelled = Send(kDelete, "orderList", "symbol=BTCUSDT&listClientOrderId=pair");
  EXPECT_TRUE(cancelled.contains(R"("listOrderStatus":"ALL_DONE")")) << cancelled;
  EXPECT_EQ(StatusOf("profit"), "CANCELED");
  EXPECT_EQ(Send(kGet, "openOrderList", ""), "[]");
  EXPECT_TRUE(Send(kGet, "allOrderList", "").contains(R"("listOrderStatus":"ALL_DONE")"));
}

TEST_F(BinanceLists, TheDeprecatedEndpointHasItsOwnParameters) {
  const std::string placed =
      Send(kPost, "order/oco",
           kSell + "&price=110&stopPrice=95&stopLimitPrice=94&stopLimitTimeInForce=GTC");
  EXPECT_TRUE(placed.contains(R"("type":"STOP_LOSS_LIMIT")")) << placed;
  EXPECT_TRUE(placed.contains(R"("type":"LIMIT_MAKER")")) << placed;
  const std::string ended = Send(kDelete, "openOrders", "symbol=BTCUSDT");
  EXPECT_TRUE(ended.starts_with(R"([{"orderListId":)")) << ended;
}

TEST_F(BinanceLists, PendingOrdersActivateWhenTheWorkingOrderFills) {
  const std::string entry =
      "symbol=BTCUSDT&workingType=LIMIT&workingSide=BUY&workingPrice=98&workingQuantity=0.5"
      "&workingTimeInForce=GTC&workingClientOrderId=entry&pendingSide=SELL&pendingQuantity=0.5";
  const std::string placed = Send(kPost, "orderList/otoco",
                                  entry +
                                      "&pendingAboveType=LIMIT_MAKER&pendingAbovePrice=110"
                                      "&pendingAboveClientOrderId=profit&pendingBelowType=STOP_LOSS"
                                      "&pendingBelowStopPrice=90&pendingBelowClientOrderId=loss");
  EXPECT_TRUE(placed.contains(R"("contingencyType":"OTO")")) << placed;
  EXPECT_EQ(StatusOf("entry"), "NEW");
  EXPECT_EQ(StatusOf("profit"), "PENDING_NEW");
  fixture_.Signed(kPost, "/api/v3/order", LimitParameters("SELL", "0.5", "98"), fixture_.taker);
  EXPECT_EQ(StatusOf("entry"), "FILLED");
  EXPECT_EQ(StatusOf("profit"), "NEW");
  EXPECT_EQ(StatusOf("loss"), "NEW");
  EXPECT_TRUE(Send(kPost, "orderList/oto",
                   entry + "&pendingType=STOP_LOSS&pendingStopPrice=90"
                           "&pendingClientOrderId=loss")
                  .contains("Duplicate order sent."));
}

TEST_F(BinanceLists, OpoOrdersSellTheQuantityReceived) {
  const std::string entry =
      "symbol=BTCUSDT&workingType=LIMIT&workingSide=BUY&workingPrice=98&workingQuantity=0.5"
      "&workingTimeInForce=GTC&pendingSide=SELL&pendingAboveType=LIMIT_MAKER"
      "&pendingAbovePrice=110&pendingAboveClientOrderId=profit&pendingBelowType=STOP_LOSS"
      "&pendingBelowStopPrice=90&pendingBelowClientOrderId=loss";
  EXPECT_TRUE(Send(kPost, "orderList/opoco", entry).contains("OPO orders are not supported"));
  fixture_.Apply(
      testing::Bytes(testing::ActivateRules{.rules = kNewestRules, .known_by_all = kNewestRules}));
  EXPECT_TRUE(Send(kPost, "orderList/opoco", entry + "&pendingQuantity=0.5").contains("-1106"));
  const std::string placed = Send(kPost, "orderList/opoco", entry);
  EXPECT_TRUE(placed.contains(R"("status":"PENDING_NEW")")) << placed;
  fixture_.Signed(kPost, "/api/v3/order", LimitParameters("SELL", "0.5", "98"), fixture_.taker);
  for (const std::string name : {"profit", "loss"}) {
    const std::string order = Send(kGet, "order", "symbol=BTCUSDT&origClientOrderId=" + name);
    EXPECT_TRUE(order.contains(R"("status":"NEW")")) << order;
    EXPECT_TRUE(order.contains(R"("origQty":"0.49950000")")) << order;
  }
}

TEST_F(BinanceLists, ErrorsMatchBinance) {
  const auto rejection = [&](const std::string& orders) {
    return Send(kPost, "orderList/oco", kSell + orders);
  };
  EXPECT_EQ(rejection(kProfit + "&belowType=LIMIT_MAKER&belowPrice=90"),
            R"({"code":-1168,"msg":"At least one OCO order must be contingent."})");
  EXPECT_TRUE(rejection("&aboveType=STOP_LOSS&aboveStopPrice=105" + kLoss).contains("-1197"));
  EXPECT_TRUE(rejection(kProfit + "&belowType=MARKET").contains("-1158"));
  EXPECT_TRUE(rejection("&aboveType=LIMIT_MAKER&abovePrice=99" + kLoss)
                  .contains("The relationship of the prices for the orders is not correct."));
  EXPECT_TRUE(rejection(kLoss).contains("-1102"));
  EXPECT_TRUE(Send(kDelete, "orderList", "symbol=BTCUSDT&orderListId=7").contains("-2011"));
  EXPECT_TRUE(Send(kGet, "orderList", "orderListId=7").contains("-2013"));
}

}  // namespace
}  // namespace lockstep
