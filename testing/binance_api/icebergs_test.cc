// Iceberg orders and auctions over REST.
#include <gtest/gtest.h>

#include <string>

#include "base/time_units.h"
#include "protocol/rules.h"
#include "testing/binance_api/gateway_fixture.h"
#include "testing/support/commands.h"

namespace lockstep {
namespace {

using enum HttpMethod;

class BinanceIcebergs : public ::testing::Test {
 protected:
  void ActivateRules() {
    fixture_.Apply(testing::Bytes(
        testing::ActivateRules{.rules = kNewestRules, .known_by_all = kNewestRules}));
  }
  std::string Place(const std::string& order) {
    return fixture_.Signed(kPost, "/api/v3/order", order, fixture_.maker).body;
  }

  BinanceFixture fixture_;
};

TEST_F(BinanceIcebergs, ReportTheirVisibleQuantity) {
  const std::string iceberg = LimitParameters("SELL", "5", "100", "&icebergQty=2");
  EXPECT_EQ(Place(iceberg),
            R"({"code":-2010,"msg":"Iceberg orders are not supported for this symbol."})");
  ActivateRules();
  const std::string info = fixture_.Send(kGet, "/api/v3/exchangeInfo", "").body;
  EXPECT_TRUE(info.contains(R"("icebergAllowed":true)"));
  EXPECT_TRUE(info.contains(R"({"filterType":"ICEBERG_PARTS","limit":100})"));
  const std::string placed = Place(iceberg + "&newClientOrderId=big&newOrderRespType=RESULT");
  EXPECT_TRUE(placed.contains(R"("origQty":"5.00000000")")) << placed;
  EXPECT_TRUE(placed.contains(R"("icebergQty":"2.00000000")")) << placed;
  fixture_.Signed(kPost, "/api/v3/order", LimitParameters("BUY", "3", "100"), fixture_.taker);
  const std::string now =
      fixture_.Signed(kGet, "/api/v3/order", "symbol=BTCUSDT&origClientOrderId=big", fixture_.maker)
          .body;
  EXPECT_TRUE(now.contains(R"("executedQty":"3.00000000")")) << now;
  EXPECT_TRUE(now.contains(R"("icebergQty":"2.00000000")")) << now;
}

TEST_F(BinanceIcebergs, ErrorsMatchBinance) {
  ActivateRules();
  EXPECT_EQ(Place(LimitParameters("SELL", "5", "100", "&icebergQty=6")),
            R"({"code":-2010,"msg":"IcebergQty exceeds QTY."})");
  EXPECT_EQ(Place(LimitParameters("SELL", "101", "100", "&icebergQty=1")),
            R"({"code":-1013,"msg":"Filter failure: ICEBERG_PARTS"})");
  EXPECT_EQ(Place("symbol=BTCUSDT&side=SELL&type=LIMIT&timeInForce=IOC&quantity=5&price=100"
                  "&icebergQty=1"),
            R"({"code":-2010,"msg":"Unsupported order combination"})");
  EXPECT_TRUE(
      Place("symbol=BTCUSDT&side=SELL&type=MARKET&quantity=5&icebergQty=1").contains("-1106"));
}

TEST_F(BinanceIcebergs, AnAuctionIsShownAsHalt) {
  ActivateRules();
  fixture_.Apply(testing::Bytes(testing::SetSymbolStatus{.symbol = 1, .status = 6}));
  EXPECT_TRUE(fixture_.Send(kGet, "/api/v3/exchangeInfo", "").body.contains(R"("status":"HALT")"));
  EXPECT_TRUE(Place(LimitParameters("SELL", "2", "100")).contains(R"("status":"NEW")"));
  fixture_.Signed(kPost, "/api/v3/order", LimitParameters("BUY", "2", "101"), fixture_.taker);
  EXPECT_EQ(Place("symbol=BTCUSDT&side=SELL&type=MARKET&quantity=1"),
            R"({"code":-2010,"msg":"This order type is not possible in this trading phase."})");
  fixture_.clock.AdvanceNs(46 * kNsPerSecond);
  fixture_.Apply(testing::Bytes(testing::Tick{}));
  EXPECT_TRUE(
      fixture_.Send(kGet, "/api/v3/exchangeInfo", "").body.contains(R"("status":"TRADING")"));
  EXPECT_TRUE(fixture_.Signed(kGet, "/api/v3/myTrades", "symbol=BTCUSDT", fixture_.maker)
                  .body.contains(R"("qty":"2.00000000")"));
}

TEST_F(BinanceIcebergs, CancelAllMaySelectOneSide) {
  ActivateRules();
  Place(LimitParameters("SELL", "1", "100"));
  Place(LimitParameters("BUY", "1", "90"));
  const auto cancel = [&](const std::string& side) {
    return fixture_
        .Signed(kDelete, "/api/v3/openOrders", "symbol=BTCUSDT&side=" + side, fixture_.maker)
        .body;
  };
  EXPECT_EQ(cancel("BOTH"), R"({"code":-1117,"msg":"Invalid side."})");
  const std::string cancelled = cancel("SELL");
  EXPECT_TRUE(cancelled.contains(R"("side":"SELL")")) << cancelled;
  EXPECT_FALSE(cancelled.contains(R"("side":"BUY")")) << cancelled;
  EXPECT_EQ(fixture_.Signed(kGet, "/api/v3/myAllocations", "symbol=BTCUSDT", fixture_.maker).body,
            "[]");
}

}  // namespace
}  // namespace lockstep
