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

constexpr std::string_view kNobody =
    R"("result":{"apiKey":null,"authorizedSince":null,"connectedSince":1700000000000,)"
    R"("returnRateLimits":false,"serverTime":1700000000000,"userDataStream":false}})";

class LogonTest : public ::testing::Test {
 protected:
  LogonTest() { Allow(kPermissionRead | kPermissionTrade); }

  void Allow(std::uint32_t permissions, bool enabled = true) {
    world_.keys.Add(key_, AccountId(1), permissions, enabled);
  }
  std::string Say(const std::string& method, const std::string& params = "{}",
                  const std::string& id = "1") {
    world_.Say(*socket_,
               "{\"id\":" + id + ",\"method\":\"" + method + "\",\"params\":" + params + "}");
    return socket_->Take();
  }
  std::string LogOn() { return Say("session.logon", world_.SignedParams({}, key_)); }
  // Places an order without a key and a signature.
  std::string Place(const std::string& id, const std::string& price = "100") {
    return Say(
        "order.place",
        R"({"symbol":"BTCUSDT","side":"BUY","type":"LIMIT","timeInForce":"GTC","quantity":"1",)"
        R"("price":")" +
            price + R"(","timestamp":)" + std::to_string(World::kStartNs / 1'000'000) + "}",
        id);
  }

  World world_;
  const TestKey key_{std::string(64, 'e'), std::string(32, 's'), true};
  std::unique_ptr<TestSocket> socket_ = world_.Connect("returnRateLimits=false");
};

TEST_F(LogonTest, RequestsNeedNoSignatureUntilLogout) {
  EXPECT_THAT(Say("session.status"), HasSubstr(kNobody));
  EXPECT_THAT(Place("1"), HasSubstr(R"("code":-2014)"));
  const std::string status =
      R"({"id":1,"status":200,"result":{"apiKey":")" + key_.api_key +
      R"(","authorizedSince":1700000000000,"connectedSince":1700000000000,)"
      R"("returnRateLimits":false,"serverTime":1700000000000,"userDataStream":false}})";
  EXPECT_EQ(LogOn(), status);
  EXPECT_EQ(Say("session.status"), status);
  const std::string placed = Place("2");
  EXPECT_THAT(placed, HasSubstr(R"("orderId":1,)"));
  EXPECT_EQ(Place("2"), placed) << "the same request again";
  EXPECT_THAT(Place("3"), HasSubstr(R"("orderId":2,)")) << "another request with the same text";
  EXPECT_THAT(Say("account.status"), HasSubstr("Mandatory parameter 'timestamp'"));
  EXPECT_THAT(Say("session.logout"), HasSubstr(kNobody));
  EXPECT_THAT(Place("4"), HasSubstr(R"("code":-2014)"));
}

TEST_F(LogonTest, AKeyAndSignatureOfTheRequestsOwnGoBefore) {
  LogOn();
  world_.Signed(HttpMethod::kPost, "/api/v3/order",
                "symbol=BTCUSDT&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=101",
                world_.taker);
  EXPECT_THAT(Say("openOrders.status", world_.SignedParams({}, world_.taker)),
              HasSubstr(R"("price":"101.00000000")"));
  EXPECT_THAT(Say("openOrders.status", R"({"timestamp":1700000000000})"),
              HasSubstr(R"("result":[])"));
  EXPECT_THAT(Say("openOrders.status", R"({"timestamp":1700000000000,"apiKey":"abc"})"),
              HasSubstr("Mandatory parameter 'signature'"));
}

TEST_F(LogonTest, WhatIsNoLogonIsRefused) {
  EXPECT_EQ(Say("session.logon", world_.SignedParams({}, world_.maker)),
            R"({"id":1,"status":400,"error":{"code":-4056,"msg":"HMAC_SHA256 API key is not )"
            R"(supported."}})");
  EXPECT_THAT(
      Say("session.logon", world_.SignedParams({}, {key_.api_key, std::string(32, 'x'), true})),
      HasSubstr(R"("code":-1022)"));
  EXPECT_THAT(Say("session.logon", R"({"timestamp":1700000000000})"), HasSubstr(R"("code":-2014)"));
  const std::string old = world_.SignedParams({}, key_);
  world_.clock.AdvanceNs(5'001'000'000);
  EXPECT_THAT(Say("session.logon", old), HasSubstr(R"("code":-1021)"))
      << "a recorded logon that is repeated";
  EXPECT_THAT(Say("session.status"), HasSubstr(R"("apiKey":null)"));
}

TEST_F(LogonTest, TheUsersStreamComesAndGoesWithIt) {
  EXPECT_THAT(Say("userDataStream.subscribe"), HasSubstr(R"("status":401)"));
  LogOn();
  EXPECT_THAT(Say("userDataStream.subscribe"), HasSubstr(R"("result":{"subscriptionId":0})"));
  EXPECT_THAT(Say("userDataStream.subscribe"), HasSubstr(R"("code":-2035)"));
  EXPECT_THAT(Say("session.status"), HasSubstr(R"("userDataStream":true)"));
  std::string told = Place("2");
  while (!socket_->texts.empty()) {
    told += socket_->Take();
  }
  EXPECT_THAT(told, HasSubstr(R"("orderId":1,)"));
  EXPECT_THAT(told, HasSubstr("executionReport"));
  EXPECT_THAT(Say("session.logout"), HasSubstr(R"("userDataStream":false)"));
  EXPECT_THAT(socket_->Take(), HasSubstr("eventStreamTerminated"));
}

TEST_F(LogonTest, ARevokedKeyEndsIt) {
  LogOn();
  Allow(kPermissionRead);
  EXPECT_THAT(Place("1"), HasSubstr(R"("code":-2015)"))
      << "refused at once, although it was allowed before";
  Allow(kPermissionRead | kPermissionTrade, false);
  EXPECT_THAT(Place("2"), HasSubstr(R"("code":-2015)"));
  while (socket_->texts.empty()) {
    world_.WaitForTimer();
  }
  EXPECT_EQ(socket_->Take(),
            R"({"id":null,"status":401,"error":{"code":-2015,"msg":"Invalid API-key, IP, or )"
            R"(permissions for action."}})");
  EXPECT_THAT(Say("session.status"), HasSubstr(R"("apiKey":null)"));
}

}  // namespace
}  // namespace lockstep
