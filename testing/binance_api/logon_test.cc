// session.logon: after it, requests on the connection need no signature.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>
#include <string>

#include "auth/key_store.h"
#include "testing/binance_api/gateway_fixture.h"

namespace lockstep {
namespace {

using ::testing::HasSubstr;

constexpr std::string_view kLoggedOut =
    R"("result":{"apiKey":null,"authorizedSince":null,"connectedSince":1700000000000,)"
    R"("returnRateLimits":false,"serverTime":1700000000000,"userDataStream":false}})";

class LogonTest : public ::testing::Test {
 protected:
  LogonTest() { Allow(kPermissionRead | kPermissionTrade); }

  void Allow(std::uint32_t permissions, bool enabled = true) {
    fixture_.keys.Add(key_, AccountId(1), permissions, enabled);
  }
  std::string SendText(const std::string& method, const std::string& params = "{}",
                       const std::string& id = "1") {
    fixture_.SendText(
        *socket_, "{\"id\":" + id + ",\"method\":\"" + method + "\",\"params\":" + params + "}");
    return socket_->Take();
  }
  std::string LogOn() { return SendText("session.logon", fixture_.SignedParams({}, key_)); }
  // Places an order without a key and a signature.
  std::string Place(const std::string& id, const std::string& price = "100") {
    return SendText(
        "order.place",
        R"({"symbol":"BTCUSDT","side":"BUY","type":"LIMIT","timeInForce":"GTC","quantity":"1",)"
        R"("price":")" +
            price + R"(","timestamp":)" + std::to_string(BinanceFixture::kStartNs / 1'000'000) +
            "}",
        id);
  }

  BinanceFixture fixture_;
  const TestKey key_{std::string(64, 'e'), std::string(32, 's'), true};
  std::unique_ptr<TestSocket> socket_ = fixture_.Connect("returnRateLimits=false");
};

TEST_F(LogonTest, RequestsNeedNoSignatureUntilLogout) {
  EXPECT_THAT(SendText("session.status"), HasSubstr(kLoggedOut));
  EXPECT_THAT(Place("1"), HasSubstr(R"("code":-2014)"));
  const std::string status =
      R"({"id":1,"status":200,"result":{"apiKey":")" + key_.api_key +
      R"(","authorizedSince":1700000000000,"connectedSince":1700000000000,)"
      R"("returnRateLimits":false,"serverTime":1700000000000,"userDataStream":false}})";
  EXPECT_EQ(LogOn(), status);
  EXPECT_EQ(SendText("session.status"), status);
  const std::string placed = Place("2");
  EXPECT_THAT(placed, HasSubstr(R"("orderId":1,)"));
  EXPECT_EQ(Place("2"), placed) << "a duplicate";
  EXPECT_THAT(Place("3"), HasSubstr(R"("orderId":2,)")) << "same parameters, but a new id";
  EXPECT_THAT(SendText("account.status"), HasSubstr("Mandatory parameter 'timestamp'"));
  EXPECT_THAT(SendText("session.logout"), HasSubstr(kLoggedOut));
  EXPECT_THAT(Place("4"), HasSubstr(R"("code":-2014)"));
}

TEST_F(LogonTest, ARequestsOwnSignatureTakesPrecedence) {
  LogOn();
  fixture_.Signed(HttpMethod::kPost, "/api/v3/order",
                  "symbol=BTCUSDT&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=101",
                  fixture_.taker);
  EXPECT_THAT(SendText("openOrders.status", fixture_.SignedParams({}, fixture_.taker)),
              HasSubstr(R"("price":"101.00000000")"));
  EXPECT_THAT(SendText("openOrders.status", R"({"timestamp":1700000000000})"),
              HasSubstr(R"("result":[])"));
  EXPECT_THAT(SendText("openOrders.status", R"({"timestamp":1700000000000,"apiKey":"abc"})"),
              HasSubstr("Mandatory parameter 'signature'"));
}

TEST_F(LogonTest, RejectsAnInvalidLogon) {
  EXPECT_EQ(SendText("session.logon", fixture_.SignedParams({}, fixture_.maker)),
            R"({"id":1,"status":400,"error":{"code":-4056,"msg":"HMAC_SHA256 API key is not )"
            R"(supported."}})");
  EXPECT_THAT(SendText("session.logon",
                       fixture_.SignedParams({}, {key_.api_key, std::string(32, 'x'), true})),
              HasSubstr(R"("code":-1022)"));
  EXPECT_THAT(SendText("session.logon", R"({"timestamp":1700000000000})"),
              HasSubstr(R"("code":-2014)"));
  const std::string old = fixture_.SignedParams({}, key_);
  fixture_.clock.AdvanceNs(5'001'000'000);
  EXPECT_THAT(SendText("session.logon", old), HasSubstr(R"("code":-1021)")) << "a replayed logon";
  EXPECT_THAT(SendText("session.status"), HasSubstr(R"("apiKey":null)"));
}

TEST_F(LogonTest, LogoutEndsTheUserDataStream) {
  EXPECT_THAT(SendText("userDataStream.subscribe"), HasSubstr(R"("status":401)"));
  LogOn();
  EXPECT_THAT(SendText("userDataStream.subscribe"), HasSubstr(R"("result":{"subscriptionId":0})"));
  EXPECT_THAT(SendText("userDataStream.subscribe"), HasSubstr(R"("code":-2035)"));
  EXPECT_THAT(SendText("session.status"), HasSubstr(R"("userDataStream":true)"));
  std::string received = Place("2");
  while (!socket_->texts.empty()) {
    received += socket_->Take();
  }
  EXPECT_THAT(received, HasSubstr(R"("orderId":1,)"));
  EXPECT_THAT(received, HasSubstr("executionReport"));
  EXPECT_THAT(SendText("session.logout"), HasSubstr(R"("userDataStream":false)"));
  EXPECT_THAT(socket_->Take(), HasSubstr("eventStreamTerminated"));
}

TEST_F(LogonTest, ARevokedKeyEndsTheLogon) {
  LogOn();
  Allow(kPermissionRead);
  EXPECT_THAT(Place("1"), HasSubstr(R"("code":-2015)")) << "the permission is revoked immediately";
  Allow(kPermissionRead | kPermissionTrade, false);
  EXPECT_THAT(Place("2"), HasSubstr(R"("code":-2015)"));
  while (socket_->texts.empty()) {
    fixture_.WaitForTimer();
  }
  EXPECT_EQ(socket_->Take(),
            R"({"id":null,"status":401,"error":{"code":-2015,"msg":"Invalid API-key, IP, or )"
            R"(permissions for action."}})");
  EXPECT_THAT(SendText("session.status"), HasSubstr(R"("apiKey":null)"));
}

}  // namespace
}  // namespace lockstep
