// Per-account limits on a symbol, as operators set them and clients see them.
#include <gtest/gtest.h>

#include <string>

#include "protocol/rules.h"
#include "testing/binance_api/gateway_fixture.h"
#include "testing/support/commands.h"

namespace lockstep {
namespace {

using enum HttpMethod;
constexpr std::string_view kFilters = "/admin/v1/symbol/filters";

class BinanceAccountLimits : public ::testing::Test {
 protected:
  std::string SetFilters(const std::string& filters) {
    fixture_.clock.AdvanceNs(1'000'000);
    return fixture_.Signed(kPut, kFilters, "symbol=BTCUSDT&" + filters, fixture_.admin).body;
  }
  std::string Place(const std::string& order) {
    fixture_.clock.AdvanceNs(1'000'000);
    return fixture_.Signed(kPost, "/api/v3/order", order, fixture_.maker).body;
  }
  std::string Info() { return fixture_.Send(kGet, "/api/v3/exchangeInfo", "").body; }

  BinanceFixture fixture_;
};

TEST_F(BinanceAccountLimits, AreUnavailableUnderOlderRules) {
  EXPECT_TRUE(SetFilters("maxNumAlgoOrders=1").contains(R"("code":-1130)"));
  EXPECT_FALSE(Info().contains("MAX_NUM_ALGO_ORDERS"));
}

TEST_F(BinanceAccountLimits, ExchangeInfoShowsTheActiveLimits) {
  fixture_.Apply(testing::Bytes(
      testing::ActivateRules{.rules = kRulesOfLimits, .known_by_all = kRulesOfLimits}));
  EXPECT_FALSE(Info().contains("MAX_NUM_ICEBERG_ORDERS"));
  EXPECT_TRUE(SetFilters("maxNumAlgoOrders=5&maxNumIcebergOrders=1&maxNumOrderLists=20&"
                         "maxPosition=9000.5")
                  .contains(R"("maxNumAlgoOrders":5,"maxNumIcebergOrders":1,)"
                            R"("maxNumOrderLists":20,"maxPosition":"9000.50000000")"));
  EXPECT_TRUE(Info().contains(R"({"filterType":"MAX_NUM_ALGO_ORDERS","maxNumAlgoOrders":5},)"
                              R"({"filterType":"MAX_NUM_ICEBERG_ORDERS","maxNumIcebergOrders":1},)"
                              R"({"filterType":"MAX_NUM_ORDER_LISTS","maxNumOrderLists":20},)"
                              R"({"filterType":"MAX_POSITION","maxPosition":"9000.50000000"})"))
      << Info();
  const std::string iceberg =
      "symbol=BTCUSDT&side=SELL&type=LIMIT&timeInForce=GTC&quantity=1&price=200&icebergQty=0.5";
  EXPECT_TRUE(Place(iceberg).contains(R"("status":"NEW")"));
  EXPECT_EQ(Place(iceberg), R"({"code":-2010,"msg":"Filter failure: MAX_NUM_ICEBERG_ORDERS"})");
  // Changing one limit leaves the others unchanged.
  EXPECT_TRUE(SetFilters("maxNumAlgoOrders=0").contains(R"("maxNumIcebergOrders":1,)"));
  EXPECT_FALSE(Info().contains("MAX_NUM_ALGO_ORDERS"));
}

}  // namespace
}  // namespace lockstep
