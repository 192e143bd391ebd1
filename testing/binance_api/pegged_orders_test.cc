// Pegged orders, and MARKET orders in order lists, over REST.
#include <gtest/gtest.h>

#include <string>

#include "protocol/rules.h"
#include "testing/binance_api/gateway_fixture.h"
#include "testing/support/commands.h"

namespace lockstep {
namespace {

using enum HttpMethod;
const std::string kLimit = "symbol=BTCUSDT&type=LIMIT&timeInForce=GTC&quantity=0.1&";

class BinancePeggedOrders : public ::testing::Test {
 protected:
  void UseNewRules() {
    fixture_.Apply(testing::Bytes(
        testing::ActivateRules{.rules = kRulesOfPegs, .known_by_all = kRulesOfPegs}));
  }
  std::string Place(const std::string& order, std::string_view path = "/api/v3/order") {
    fixture_.clock.AdvanceNs(1'000'000);
    return fixture_.Signed(kPost, path, order, fixture_.maker).body;
  }
  std::string Order(const std::string& id) {
    return fixture_
        .Signed(kGet, "/api/v3/order", "symbol=BTCUSDT&origClientOrderId=" + id, fixture_.maker)
        .body;
  }

  BinanceFixture fixture_;
};

TEST_F(BinancePeggedOrders, TheResponseShowsThePeggedPrice) {
  EXPECT_TRUE(Place(kLimit + "side=SELL&pegPriceType=PRIMARY_PEG")
                  .contains("Pegged orders are not supported for this symbol."));
  UseNewRules();
  EXPECT_TRUE(fixture_.Send(kGet, "/api/v3/exchangeInfo", "")
                  .body.contains(R"("pegInstructionsAllowed":true)"));
  EXPECT_EQ(Place(kLimit + "side=SELL&pegPriceType=PRIMARY_PEG"),
            R"({"code":-2010,"msg":"Order book liquidity is too low for this pegged order."})");
  Place(kLimit + "side=SELL&price=200");
  Place(kLimit + "side=SELL&price=201");
  const std::string best = Place(kLimit + "side=SELL&pegPriceType=PRIMARY_PEG&newClientOrderId=a");
  EXPECT_TRUE(best.contains(R"("price":"0.00000000")")) << best;
  EXPECT_TRUE(best.contains(R"("pegPriceType":"PRIMARY_PEG","peggedPrice":"200.00000000")"))
      << best;
  const std::string second = Place(kLimit +
                                   "side=SELL&price=199&pegPriceType=PRIMARY_PEG&"
                                   "pegOffsetType=PRICE_LEVEL&pegOffsetValue=1&newClientOrderId=b");
  EXPECT_TRUE(second.contains(R"("price":"199.00000000")")) << second;
  EXPECT_TRUE(Order("b").contains(
      R"("pegPriceType":"PRIMARY_PEG","pegOffsetType":"PRICE_LEVEL","pegOffsetValue":1,)"
      R"("peggedPrice":"201.00000000")"))
      << Order("b");
}

TEST_F(BinancePeggedOrders, ErrorsMatchBinance) {
  UseNewRules();
  const std::string sell = kLimit + "side=SELL&";
  EXPECT_EQ(Place(sell + "pegPriceType=BEST"), R"({"code":-1210,"msg":"Invalid pegPriceType."})");
  EXPECT_EQ(Place(sell + "pegPriceType=MARKET_PEG&pegOffsetType=TICK&pegOffsetValue=1"),
            R"({"code":-1211,"msg":"Invalid pegOffsetType."})");
  EXPECT_TRUE(Place(sell + "pegPriceType=MARKET_PEG&pegOffsetValue=1").contains("'pegOffsetType'"));
  EXPECT_TRUE(Place("symbol=BTCUSDT&side=SELL&type=MARKET&quantity=1&pegPriceType=MARKET_PEG")
                  .contains("This order type may not use pegged price."));
  EXPECT_TRUE(Place("symbol=BTCUSDT&side=SELL&type=LIMIT_MAKER&quantity=1&pegPriceType=MARKET_PEG")
                  .contains("This price peg cannot be used with this order type."));
  EXPECT_TRUE(Place(sell + "price=1&pegOffsetValue=1").contains(R"("code":-1106)"));
}

TEST_F(BinancePeggedOrders, AListMayEndWithAMarketOrder) {
  UseNewRules();
  const auto trade_at = [&](const std::string& price) {
    fixture_.Signed(kPost, "/api/v3/order", LimitParameters("SELL", "0.1", price), fixture_.taker);
    Place(LimitParameters("BUY", "0.1", price));
  };
  trade_at("100");
  const std::string list = Place(
      "symbol=BTCUSDT&workingType=LIMIT&workingSide=BUY&workingPrice=100&workingQuantity=0.1&"
      "workingTimeInForce=GTC&pendingType=MARKET&pendingSide=SELL&pendingQuantity=0.1&"
      "pendingClientOrderId=exit",
      "/api/v3/orderList/oto");
  EXPECT_TRUE(list.contains(R"("listOrderStatus":"EXECUTING")")) << list;
  EXPECT_TRUE(Order("exit").contains(R"("price":"0.00000000")")) << Order("exit");
  EXPECT_TRUE(Order("exit").contains(R"("status":"PENDING_NEW")")) << Order("exit");
  fixture_.Signed(kPost, "/api/v3/order", LimitParameters("SELL", "0.1", "100"), fixture_.taker);
  EXPECT_TRUE(Order("exit").contains(R"("status":"EXPIRED")")) << Order("exit");
}

}  // namespace
}  // namespace lockstep
