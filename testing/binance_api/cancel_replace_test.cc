// cancelReplace: how the failure of one half affects the other, and how the response reports it.
#include <gtest/gtest.h>

#include <string>

#include "protocol/rules.h"
#include "testing/binance_api/gateway_fixture.h"
#include "testing/support/commands.h"

namespace lockstep {
namespace {

using enum HttpMethod;
constexpr std::string_view kPath = "/api/v3/order/cancelReplace";

std::string Request(const std::string& cancel, const std::string& mode, const std::string& order) {
  return "symbol=BTCUSDT&side=BUY&cancelReplaceMode=" + mode + "&cancelOrderId=" + cancel + "&" +
         order;
}

const std::string kGood = "type=LIMIT&timeInForce=GTC&quantity=1&price=90&newOrderRespType=ACK";
const std::string kTaking = "type=LIMIT_MAKER&quantity=1&price=200";
const std::string kTooSmall = "type=LIMIT&timeInForce=GTC&quantity=0.00001&price=90";
constexpr std::string_view kUnknownOrder = R"({"code":-2011,"msg":"Unknown order sent."})";

class BinanceCancelReplace : public ::testing::Test {
 protected:
  BinanceCancelReplace() {
    fixture_.Signed(kPost, "/api/v3/order",
                    "symbol=BTCUSDT&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=80",
                    fixture_.taker);
    fixture_.Signed(kPost, "/api/v3/order",
                    "symbol=BTCUSDT&side=SELL&type=LIMIT&timeInForce=GTC&quantity=1&price=150",
                    fixture_.maker);
  }
  TestResponse Send(const std::string& request) {
    return fixture_.Signed(kPost, kPath, request, fixture_.taker);
  }
  bool IsOpen(int order) {
    return fixture_.Signed(kGet, "/api/v3/openOrders", "", fixture_.taker)
        .body.contains("\"orderId\":" + std::to_string(order) + ",");
  }
  BinanceFixture fixture_;
};

TEST_F(BinanceCancelReplace, BothSucceed) {
  const TestResponse response = Send(Request("1", "STOP_ON_FAILURE", kGood));
  EXPECT_EQ(response.status, 200U);
  EXPECT_TRUE(response.body.starts_with(
      R"({"cancelResult":"SUCCESS","newOrderResult":"SUCCESS","cancelResponse":{"symbol":"BTCUSDT",)"
      R"("origClientOrderId":)"))
      << response.body;
  EXPECT_TRUE(response.body.contains(R"("newOrderResponse":{"symbol":"BTCUSDT","orderId":3,)"))
      << response.body;
  EXPECT_FALSE(IsOpen(1));
  EXPECT_TRUE(IsOpen(3));
}

TEST_F(BinanceCancelReplace, StopOnFailureSkipsTheNewOrder) {
  const TestResponse response = Send(Request("99", "STOP_ON_FAILURE", kGood));
  EXPECT_EQ(response.status, 400U);
  EXPECT_EQ(
      response.body,
      R"({"code":-2022,"msg":"Order cancel-replace failed.","data":{"cancelResult":"FAILURE",)"
      R"("newOrderResult":"NOT_ATTEMPTED","cancelResponse":)" +
          std::string(kUnknownOrder) + R"(,"newOrderResponse":null}})");
}

TEST_F(BinanceCancelReplace, AllowFailureStillPlacesTheNewOrder) {
  const TestResponse response = Send(Request("99", "ALLOW_FAILURE", kGood));
  EXPECT_EQ(response.status, 409U);
  EXPECT_TRUE(response.body.starts_with(
      R"({"code":-2021,"msg":"Order cancel-replace partially failed.","data":{)"
      R"("cancelResult":"FAILURE","newOrderResult":"SUCCESS","cancelResponse":)"))
      << response.body;
  EXPECT_TRUE(IsOpen(1));
  EXPECT_TRUE(IsOpen(3));
}

TEST_F(BinanceCancelReplace, TheCancelStandsWhenTheNewOrderFails) {
  const TestResponse response = Send(Request("1", "STOP_ON_FAILURE", kTaking));
  EXPECT_EQ(response.status, 409U);
  EXPECT_TRUE(response.body.contains(R"("cancelResult":"SUCCESS","newOrderResult":"FAILURE")"));
  EXPECT_TRUE(response.body.ends_with(
      R"("newOrderResponse":{"code":-2010,"msg":"Order would immediately match and take."}}})"))
      << response.body;
  EXPECT_FALSE(IsOpen(1));
}

TEST_F(BinanceCancelReplace, BothFail) {
  const TestResponse response = Send(Request("99", "ALLOW_FAILURE", kTaking));
  EXPECT_EQ(response.status, 400U);
  EXPECT_TRUE(response.body.contains(R"("cancelResult":"FAILURE","newOrderResult":"FAILURE")"))
      << response.body;
}

TEST_F(BinanceCancelReplace, FiltersAreCheckedBeforeTheCancel) {
  const TestResponse response = Send(Request("1", "ALLOW_FAILURE", kTooSmall));
  EXPECT_EQ(response.body, R"({"code":-1013,"msg":"Filter failure: NOTIONAL"})");
  EXPECT_TRUE(IsOpen(1));
}

TEST_F(BinanceCancelReplace, CancelRestrictionsFailTheCancel) {
  const std::string only = "&cancelRestrictions=ONLY_PARTIALLY_FILLED";
  const TestResponse stop = Send(Request("1", "STOP_ON_FAILURE", kGood + only));
  EXPECT_TRUE(stop.body.contains("NOT_ATTEMPTED") &&
              stop.body.contains("Order was not canceled due to cancel restrictions."))
      << stop.body;
  const TestResponse allow = Send(Request("1", "ALLOW_FAILURE", kGood + only));
  EXPECT_EQ(allow.status, 409U);
  EXPECT_TRUE(IsOpen(1));
  EXPECT_TRUE(IsOpen(3));
}

TEST_F(BinanceCancelReplace, CancelRestrictionsSeeAFillThatIsStillInFlight) {
  fixture_.Apply(
      testing::Bytes(testing::ActivateRules{.rules = kNewestRules, .known_by_all = kNewestRules}));
  fixture_.Run();
  const auto start = [this](HttpMethod method, std::string_view path, const std::string& query,
                            const TestKey& key) {
    auto response = fixture_.Start(method, path, fixture_.Sign(query, key), {}, key.api_key);
    fixture_.Run();
    return response;
  };
  const std::string only_new = "&cancelRestrictions=ONLY_NEW";
  fixture_.HoldCommands(true);
  const auto fill =
      start(kPost, "/api/v3/order", LimitParameters("SELL", "0.5", "80"), fixture_.maker);
  const auto cancel =
      start(kDelete, "/api/v3/order", "symbol=BTCUSDT&orderId=1" + only_new, fixture_.taker);
  const auto stop =
      start(kPost, kPath, Request("1", "STOP_ON_FAILURE", kGood + only_new), fixture_.taker);
  const auto allow =
      start(kPost, kPath, Request("1", "ALLOW_FAILURE", kGood + only_new), fixture_.taker);
  fixture_.HoldCommands(false);
  fixture_.RunUntilResponse(*allow);

  constexpr std::string_view kRestricted =
      R"({"code":-2011,"msg":"Order was not canceled due to cancel restrictions."})";
  EXPECT_TRUE(fill->body.contains(R"("status":"FILLED")")) << fill->body;
  EXPECT_EQ(cancel->body, kRestricted);
  EXPECT_TRUE(stop->body.contains(kRestricted) && stop->body.contains("NOT_ATTEMPTED"))
      << stop->body;
  EXPECT_EQ(allow->status, 409U);
  EXPECT_TRUE(allow->body.contains(kRestricted)) << allow->body;
  EXPECT_TRUE(IsOpen(1));
  EXPECT_TRUE(IsOpen(4));
}

TEST(BinanceCancelReplaceLimits, CancelOnlyModeCancelsOverTheOrderLimit) {
  BinanceGatewayConfig config;
  config.rate_limits.orders_per_10_seconds = 1;
  BinanceFixture fixture(config);
  fixture.Signed(kPost, "/api/v3/order",
                 "symbol=BTCUSDT&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=80",
                 fixture.taker);
  const TestResponse nothing =
      fixture.Signed(kPost, kPath, Request("1", "STOP_ON_FAILURE", kGood), fixture.taker);
  EXPECT_EQ(nothing.status, 429U);
  const TestResponse cancelled = fixture.Signed(
      kPost, kPath,
      Request("1", "STOP_ON_FAILURE", kGood + "&orderRateLimitExceededMode=CANCEL_ONLY"),
      fixture.taker);
  EXPECT_EQ(cancelled.status, 429U);
  EXPECT_TRUE(cancelled.body.contains(R"("cancelResult":"SUCCESS","newOrderResult":"FAILURE")"))
      << cancelled.body;
}

}  // namespace
}  // namespace lockstep
