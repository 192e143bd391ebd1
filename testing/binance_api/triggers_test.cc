// Conditional (stop) orders over REST, under the rules that introduce them.
#include <gtest/gtest.h>

#include <string>

#include "protocol/rules.h"
#include "testing/binance_api/gateway_fixture.h"
#include "testing/support/commands.h"

namespace lockstep {
namespace {

using enum HttpMethod;
constexpr std::string_view kTriggerOrder = "/api/v3/order";
const std::string kStop =
    "symbol=BTCUSDT&side=SELL&type=STOP_LOSS_LIMIT&timeInForce=GTC&quantity=0.5&price=94&stopPrice="
    "95&newClientOrderId=";

class BinanceTriggers : public ::testing::Test {
 protected:
  BinanceTriggers() {
    fixture_.Apply(testing::Bytes(
        testing::ActivateRules{.rules = kRulesOfTrails, .known_by_all = kRulesOfTrails}));
  }
  void TradeAt(const std::string& price) {
    fixture_.Signed(kPost, kTriggerOrder, LimitParameters("SELL", "0.1", price), fixture_.maker);
    fixture_.Signed(kPost, kTriggerOrder, LimitParameters("BUY", "0.1", price), fixture_.taker);
  }
  std::string Place(const std::string& order) {
    return fixture_.Signed(kPost, kTriggerOrder, order, fixture_.maker).body;
  }
  std::string StopNow() {
    return fixture_
        .Signed(kGet, kTriggerOrder, "symbol=BTCUSDT&origClientOrderId=stop", fixture_.maker)
        .body;
  }

  BinanceFixture fixture_;
};

TEST_F(BinanceTriggers, AStopOrderStartsWorkingWhenItTriggers) {
  EXPECT_TRUE(fixture_.Send(kGet, "/api/v3/exchangeInfo", "")
                  .body.contains(R"("MARKET","STOP_LOSS","STOP_LOSS_LIMIT","TAKE_PROFIT",)"));
  TradeAt("100");
  EXPECT_EQ(Place(kStop + "stop&newOrderRespType=RESULT"),
            R"({"symbol":"BTCUSDT","orderId":3,"orderListId":-1,"clientOrderId":"stop",)"
            R"("transactTime":1700000000000,"price":"94.00000000","origQty":"0.50000000",)"
            R"("executedQty":"0.00000000","origQuoteOrderQty":"0.00000000",)"
            R"("cummulativeQuoteQty":"0.00000000","status":"NEW","timeInForce":"GTC",)"
            R"("type":"STOP_LOSS_LIMIT","side":"SELL","stopPrice":"95.00000000",)"
            R"("workingTime":-1,"selfTradePreventionMode":"NONE"})");
  EXPECT_TRUE(StopNow().contains(R"("isWorking":false,"workingTime":-1)")) << StopNow();
  TradeAt("95");
  EXPECT_TRUE(StopNow().contains(R"("isWorking":true,"workingTime":1700000000000)")) << StopNow();
  EXPECT_TRUE(fixture_.Send(kGet, "/api/v3/depth", "symbol=BTCUSDT").status == 200U);
}

TEST_F(BinanceTriggers, ATrailingStopFollowsThePrice) {
  const std::string info = fixture_.Send(kGet, "/api/v3/exchangeInfo", "").body;
  EXPECT_TRUE(info.contains(R"("allowTrailingStop":true)"));
  EXPECT_TRUE(info.contains(R"({"filterType":"TRAILING_DELTA","minTrailingAboveDelta":10,)"));
  TradeAt("100");
  const std::string sell = "symbol=BTCUSDT&side=SELL&type=STOP_LOSS&quantity=0.5&trailingDelta=";
  EXPECT_TRUE(Place(sell + "500&newClientOrderId=stop&newOrderRespType=RESULT")
                  .contains(R"("side":"SELL","trailingDelta":500,"trailingTime":1700000000000,)"));
  TradeAt("110");
  TradeAt("104.51");
  EXPECT_TRUE(StopNow().contains(R"("isWorking":false)")) << StopNow();
  TradeAt("104.5");
  EXPECT_TRUE(StopNow().contains(R"("trailingDelta":500,"trailingTime":-1)")) << StopNow();
  EXPECT_TRUE(StopNow().contains(R"("isWorking":true)")) << StopNow();
  EXPECT_EQ(Place(sell + "9"), R"({"code":-1013,"msg":"Filter failure: TRAILING_DELTA"})");
  EXPECT_TRUE(Place("symbol=BTCUSDT&side=SELL&type=LIMIT&timeInForce=GTC&quantity=1&price=200&"
                    "trailingDelta=100")
                  .contains(R"("code":-1106)"));
}

TEST_F(BinanceTriggers, ErrorsMatchBinance) {
  EXPECT_TRUE(
      Place(kStop + "early").contains("This order type is not possible in this trading phase."));
  TradeAt("95");
  EXPECT_EQ(Place(kStop + "late"), R"({"code":-2010,"msg":"Order would trigger immediately."})");
  EXPECT_TRUE(Place("symbol=BTCUSDT&side=SELL&type=STOP_LOSS&quantity=1&stopPrice=0")
                  .contains(R"("code":-1013)"));
}

}  // namespace
}  // namespace lockstep
