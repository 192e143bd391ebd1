// Fees by volume and by account, and trade groups: what an operator sets and a client sees.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "base/time_units.h"
#include "protocol/rules.h"
#include "testing/binance_api/gateway_fixture.h"
#include "testing/support/commands.h"

namespace lockstep {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

using enum HttpMethod;

class BinanceAccountFees : public ::testing::Test {
 protected:
  void SetUp() override {
    world_.Apply(testing::Bytes(
        testing::ActivateRules{.rules = kNewestRules, .known_by_all = kNewestRules}));
  }
  // Each request needs its own time: the same bytes would be the same request.
  std::string Action(HttpMethod method, std::string_view path, const std::string& query) {
    world_.clock.AdvanceNs(kNsPerMs);
    return world_.Signed(method, path, query, world_.admin).body;
  }
  std::string Place(const TestKey& key, const std::string& order) {
    world_.clock.AdvanceNs(kNsPerMs);
    return world_.Signed(kPost, "/api/v3/order", order, key).body;
  }
  std::string Read(std::string_view path, const std::string& query = {}) {
    world_.clock.AdvanceNs(kNsPerMs);
    return world_.Signed(kGet, path, query, world_.taker).body;
  }
  // The taker buys 10 for 1,000 USDT. Returns the answer.
  std::string Trade() {
    Place(world_.maker, LimitParameters("SELL", "10", "100"));
    return Place(world_.taker, LimitParameters("BUY", "10", "100", "&newOrderRespType=FULL"));
  }

  World world_;
};

TEST_F(BinanceAccountFees, FollowTheVolumeOfThirtyDays) {
  EXPECT_THAT(Action(kPut, "/admin/v1/fees/tier",
                     "tier=2&asset=USDT&volume=1000&makerFee=0.0009&takerFee=0.0005"),
              HasSubstr(R"("act":"SET_FEE_TIER","tier":2,"asset":"USDT","volume":1000,)"
                        R"("makerFee":"0.00090000","takerFee":"0.00050000")"));
  EXPECT_EQ(Action(kGet, "/admin/v1/fees", ""),
            R"([{"tier":2,"asset":"USDT","volume":1000,"makerFee":"0.00090000",)"
            R"("takerFee":"0.00050000"}])");
  EXPECT_THAT(Trade(), HasSubstr(R"("commission":"0.01000000","commissionAsset":"BTC")"));
  constexpr std::int64_t kDay = 86'400 * kNsPerSecond;
  world_.clock.AdvanceNs(kDay);
  EXPECT_THAT(Trade(), HasSubstr(R"("commission":"0.00500000","commissionAsset":"BTC")"));
  EXPECT_THAT(Read("/api/v3/account/commission", "symbol=BTCUSDT"),
              HasSubstr(R"("standardCommission":{"maker":"0.00090000","taker":"0.00050000")"));
  EXPECT_EQ(Read("/sapi/v1/asset/tradeFee"),
            R"([{"symbol":"BTCUSDT","makerCommission":"0.00090000",)"
            R"("takerCommission":"0.00050000"}])");
  EXPECT_THAT(Read("/api/v3/account"),
              HasSubstr(R"("commissionRates":{"maker":"0.00090000","taker":"0.00050000")"));
  world_.clock.AdvanceNs(kNsPerMs);
  EXPECT_THAT(
      world_
          .Signed(kPost, "/api/v3/order/test",
                  LimitParameters("BUY", "1", "100", "&computeCommissionRates=true"), world_.taker)
          .body,
      HasSubstr(R"("taker":"0.00050000")"));
  EXPECT_THAT(Action(kGet, "/admin/v1/account", "accountId=2"),
              HasSubstr(R"("feeTier":2,"volume":1000,"tradeGroupId":0)"));
  EXPECT_THAT(Action(kPut, "/admin/v1/fees/tier", "tier=2&asset=USDT&volume=0"),
              HasSubstr(R"("volume":0)"));
  EXPECT_EQ(Action(kGet, "/admin/v1/fees", ""), "[]");
}

TEST_F(BinanceAccountFees, AnAccountMayHaveItsOwn) {
  EXPECT_THAT(
      Action(kPut, "/admin/v1/account/fees", "accountId=2&makerFee=-0.0001&takerFee=0.0003"),
      HasSubstr(R"("accountId":2,"makerFee":"-0.00010000","takerFee":"0.00030000")"));
  EXPECT_THAT(Trade(), HasSubstr(R"("commission":"0.00300000","commissionAsset":"BTC")"));
  EXPECT_THAT(Read("/api/v3/account/commission", "symbol=BTCUSDT"),
              HasSubstr(R"("standardCommission":{"maker":"-0.00010000","taker":"0.00030000")"));
  EXPECT_THAT(Action(kPut, "/admin/v1/account/fees", "accountId=2&standard=true"),
              HasSubstr(R"("accountId":2,"standard":true)"));
  EXPECT_THAT(Trade(), HasSubstr(R"("commission":"0.01000000")"));
}

TEST_F(BinanceAccountFees, SaysWhatIsWrong) {
  EXPECT_THAT(Action(kPut, "/admin/v1/fees/tier", "tier=10&asset=USDT&volume=1"),
              HasSubstr("'tier'"));
  EXPECT_THAT(Action(kPut, "/admin/v1/fees/tier", "tier=1&asset=XYZ&volume=1"), HasSubstr("XYZ"));
  EXPECT_THAT(Action(kPut, "/admin/v1/fees/tier", "tier=1&asset=USDT&volume=1&makerFee=0.1"),
              HasSubstr("'takerFee'"));
  EXPECT_THAT(Action(kPut, "/admin/v1/account/fees", "accountId=2&makerFee=0.1"),
              HasSubstr("'takerFee'"));
  EXPECT_THAT(Action(kPut, "/admin/v1/account/fees", "accountId=99&standard=true"),
              HasSubstr(R"("code":)"));
}

TEST_F(BinanceAccountFees, AccountsOfOneGroupExchangeInsteadOfTrading) {
  EXPECT_THAT(Read("/api/v3/account"), Not(HasSubstr("tradeGroupId")));
  Action(kPut, "/admin/v1/account/group", "accountId=1&tradeGroupId=7");
  EXPECT_THAT(Action(kPut, "/admin/v1/account/group", "accountId=2&tradeGroupId=7"),
              HasSubstr(R"("act":"SET_TRADE_GROUP","accountId":2,"tradeGroupId":7)"));
  EXPECT_THAT(Read("/api/v3/account"), HasSubstr(R"("tradeGroupId":7)"));
  EXPECT_THAT(world_.Send(kGet, "/api/v3/exchangeInfo", "").body,
              HasSubstr(R"("DECREMENT","TRANSFER"])"));
  constexpr const char* kTransfer = "&selfTradePreventionMode=TRANSFER";
  Place(world_.maker, LimitParameters("SELL", "1", "100", kTransfer));
  EXPECT_THAT(Place(world_.taker, LimitParameters("BUY", "3", "101", kTransfer)),
              HasSubstr(R"("status":"NEW")"));
  EXPECT_THAT(Read("/api/v3/myPreventedMatches", "symbol=BTCUSDT&orderId=2"),
              HasSubstr(R"("makerOrderId":1,"tradeGroupId":7,"selfTradePreventionMode":"TRANSFER",)"
                        R"("price":"100.00000000")"));
  EXPECT_EQ(Read("/api/v3/myTrades", "symbol=BTCUSDT"), "[]");
}

}  // namespace
}  // namespace lockstep
