// Volume-based fees, custom account fees and trade groups, as operators set them and clients see
// them.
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
    fixture_.Apply(testing::Bytes(
        testing::ActivateRules{.rules = kNewestRules, .known_by_all = kNewestRules}));
  }
  // Each request needs a new timestamp, because identical bytes would be a duplicate.
  std::string Action(HttpMethod method, std::string_view path, const std::string& query) {
    fixture_.clock.AdvanceNs(kNsPerMs);
    return fixture_.Signed(method, path, query, fixture_.admin).body;
  }
  std::string Place(const TestKey& key, const std::string& order) {
    fixture_.clock.AdvanceNs(kNsPerMs);
    return fixture_.Signed(kPost, "/api/v3/order", order, key).body;
  }
  std::string Read(std::string_view path, const std::string& query = {}) {
    fixture_.clock.AdvanceNs(kNsPerMs);
    return fixture_.Signed(kGet, path, query, fixture_.taker).body;
  }
  // The taker buys 10 BTC for 1,000 USDT. Returns the response.
  std::string Trade() {
    Place(fixture_.maker, LimitParameters("SELL", "10", "100"));
    return Place(fixture_.taker, LimitParameters("BUY", "10", "100", "&newOrderRespType=FULL"));
  }

  BinanceFixture fixture_;
};

TEST_F(BinanceAccountFees, FollowTheThirtyDayVolume) {
  EXPECT_THAT(Action(kPut, "/admin/v1/fees/tier",
                     "tier=2&asset=USDT&volume=1000&makerFee=0.0009&takerFee=0.0005"),
              HasSubstr(R"("act":"SET_FEE_TIER","tier":2,"asset":"USDT","volume":1000,)"
                        R"("makerFee":"0.00090000","takerFee":"0.00050000")"));
  EXPECT_EQ(Action(kGet, "/admin/v1/fees", ""),
            R"([{"tier":2,"asset":"USDT","volume":1000,"makerFee":"0.00090000",)"
            R"("takerFee":"0.00050000"}])");
  EXPECT_THAT(Trade(), HasSubstr(R"("commission":"0.01000000","commissionAsset":"BTC")"));
  constexpr std::int64_t kDay = 86'400 * kNsPerSecond;
  fixture_.clock.AdvanceNs(kDay);
  EXPECT_THAT(Trade(), HasSubstr(R"("commission":"0.00500000","commissionAsset":"BTC")"));
  EXPECT_THAT(Read("/api/v3/account/commission", "symbol=BTCUSDT"),
              HasSubstr(R"("standardCommission":{"maker":"0.00090000","taker":"0.00050000")"));
  EXPECT_EQ(Read("/sapi/v1/asset/tradeFee"),
            R"([{"symbol":"BTCUSDT","makerCommission":"0.00090000",)"
            R"("takerCommission":"0.00050000"}])");
  EXPECT_THAT(Read("/api/v3/account"),
              HasSubstr(R"("commissionRates":{"maker":"0.00090000","taker":"0.00050000")"));
  fixture_.clock.AdvanceNs(kNsPerMs);
  EXPECT_THAT(fixture_
                  .Signed(kPost, "/api/v3/order/test",
                          LimitParameters("BUY", "1", "100", "&computeCommissionRates=true"),
                          fixture_.taker)
                  .body,
              HasSubstr(R"("taker":"0.00050000")"));
  EXPECT_THAT(Action(kGet, "/admin/v1/account", "accountId=2"),
              HasSubstr(R"("feeTier":2,"volume":1000,"tradeGroupId":0)"));
  EXPECT_THAT(Action(kPut, "/admin/v1/fees/tier", "tier=2&asset=USDT&volume=0"),
              HasSubstr(R"("volume":0)"));
  EXPECT_EQ(Action(kGet, "/admin/v1/fees", ""), "[]");
}

TEST_F(BinanceAccountFees, AnAccountMayHaveCustomFees) {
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

TEST_F(BinanceAccountFees, RejectsInvalidParameters) {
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

TEST_F(BinanceAccountFees, AccountsInOneTradeGroupTransferInsteadOfTrading) {
  EXPECT_THAT(Read("/api/v3/account"), Not(HasSubstr("tradeGroupId")));
  Action(kPut, "/admin/v1/account/group", "accountId=1&tradeGroupId=7");
  EXPECT_THAT(Action(kPut, "/admin/v1/account/group", "accountId=2&tradeGroupId=7"),
              HasSubstr(R"("act":"SET_TRADE_GROUP","accountId":2,"tradeGroupId":7)"));
  EXPECT_THAT(Read("/api/v3/account"), HasSubstr(R"("tradeGroupId":7)"));
  EXPECT_THAT(fixture_.Send(kGet, "/api/v3/exchangeInfo", "").body,
              HasSubstr(R"("DECREMENT","TRANSFER"])"));
  constexpr const char* kTransfer = "&selfTradePreventionMode=TRANSFER";
  Place(fixture_.maker, LimitParameters("SELL", "1", "100", kTransfer));
  EXPECT_THAT(Place(fixture_.taker, LimitParameters("BUY", "3", "101", kTransfer)),
              HasSubstr(R"("status":"NEW")"));
  EXPECT_THAT(Read("/api/v3/myPreventedMatches", "symbol=BTCUSDT&orderId=2"),
              HasSubstr(R"("makerOrderId":1,"tradeGroupId":7,"selfTradePreventionMode":"TRANSFER",)"
                        R"("price":"100.00000000")"));
  EXPECT_EQ(Read("/api/v3/myTrades", "symbol=BTCUSDT"), "[]");
}

}  // namespace
}  // namespace lockstep
