// Requests with an access token of the Auth service instead of a key and a signature.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>
#include <string>

#include "auth/key_store.h"
#include "base/time_units.h"
#include "testing/binance_api/gateway_fixture.h"
#include "testing/support/token_signer.h"

namespace lockstep {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

constexpr char kTokenOrder[] =
    "symbol=BTCUSDT&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=100";
constexpr char kRejected[] =
    R"({"code":-1002,"msg":"The access token is wrong or expired, or its session has ended."})";
constexpr std::int64_t kStartMs = BinanceFixture::kStartNs / 1'000'000;

class TokenTest : public ::testing::Test {
 protected:
  static constexpr std::uint32_t kTraderPermissions = kPermissionRead | kPermissionTrade;

  TokenTest() { fixture_.keys.tokens.PutKey(signer_.key()); }

  // A token for the account of the maker or the operator. The permissions of a session never
  // change.
  [[nodiscard]] std::string Token(std::uint32_t permissions = kTraderPermissions,
                                  std::uint64_t account = 1) const {
    const std::int64_t now_s = fixture_.clock.WallNs() / kNsPerSecond;
    return signer_.Sign(
        {.user = "alice",
         .session = permissions == kTraderPermissions ? session_ : OtherSession(permissions),
         .account = AccountId(account),
         .permissions = permissions,
         .issued_s = now_s,
         .expires_s = now_s + kTokenLifeS});
  }
  TestResponse Place(const std::string& token, const std::string& more = {}) {
    return fixture_.Send(HttpMethod::kPost, "/api/v3/order", {}, kTokenOrder + more,
                         "Bearer " + token);
  }
  TestResponse Query(const std::string& token, const std::string& query = {}) {
    return fixture_.Send(HttpMethod::kGet, "/api/v3/openOrders", query, {}, "Bearer " + token);
  }
  std::string SendText(TestSocket& socket, const std::string& method,
                       const std::string& params = "{}") {
    fixture_.SendText(socket, R"({"id":1,"method":")" + method + R"(","params":)" + params + "}");
    return socket.Take();
  }
  void EndSession() {
    fixture_.keys.tokens.EndSession(session_, fixture_.clock.WallNs() + 1'000 * kNsPerSecond);
  }

  [[nodiscard]] static std::string OtherSession(std::uint32_t permissions) {
    return "session of " + std::to_string(10'000 + permissions);
  }

  BinanceFixture fixture_;
  const testing_support::TokenSigner signer_{"k1"};
  const std::string session_ = "0123456789abcdef";
};

TEST_F(TokenTest, ReplacesKeyAndSignature) {
  EXPECT_THAT(Place(Token()).body, HasSubstr(R"("orderId":1,)"));
  EXPECT_THAT(Query(Token()).body, HasSubstr(R"("orderId":1,)"));
  EXPECT_EQ(Query("x").body, kRejected);
  EXPECT_EQ(Query("x").status, 401U);
  EXPECT_EQ(Query(testing_support::TokenSigner("k1").Sign({})).body, kRejected);
  EndSession();
  EXPECT_EQ(Place(Token()).body, kRejected);
}

TEST_F(TokenTest, ASignatureTakesPrecedence) {
  const std::string query = fixture_.Sign("", fixture_.taker) + "&apiKey=" + fixture_.taker.api_key;
  EXPECT_EQ(Place(Token()).status, 200U);
  EXPECT_EQ(Query("x", query).body, "[]")
      << "the taker has no orders; the invalid token is ignored";
}

TEST_F(TokenTest, GrantsOnlyItsPermissions) {
  EXPECT_EQ(Query(Token(kPermissionRead)).status, 200U);
  EXPECT_THAT(Place(Token(kPermissionRead)).body, HasSubstr(R"("code":-2015)"));
  EXPECT_THAT(Query(Token(kPermissionTransfer)).body, HasSubstr(R"("code":-2015)"));
}

// A token is the same for all requests, so only a timestamp or a nonce identifies a duplicate.
TEST_F(TokenTest, DuplicatesNeedATimestampOrANonce) {
  EXPECT_THAT(Place(Token()).body, HasSubstr(R"("orderId":1,)"));
  EXPECT_THAT(Place(Token()).body, HasSubstr(R"("orderId":2,)")) << "identical, but a new order";
  const std::string time = "&timestamp=" + std::to_string(kStartMs);
  const TestResponse timed = Place(Token(), time);
  EXPECT_THAT(timed.body, HasSubstr(R"("orderId":3,)"));
  EXPECT_EQ(Place(Token(), time).body, timed.body) << "sent again";
  const TestResponse named = Place(Token(), "&nonce=a");
  EXPECT_THAT(named.body, HasSubstr(R"("orderId":4,)"));
  EXPECT_EQ(Place(Token(), "&nonce=a").body, named.body);
  EXPECT_THAT(Place(Token(), "&nonce=b").body, HasSubstr(R"("orderId":5,)"));
}

TEST_F(TokenTest, AnOptionalTimestampIsStillChecked) {
  EXPECT_EQ(Query(Token(), "recvWindow=5000").status, 200U);
  EXPECT_THAT(Query(Token(), "timestamp=" + std::to_string(kStartMs - 5'001)).body,
              HasSubstr(R"("code":-1021)"));
  EXPECT_THAT(Query(Token(), "timestamp=" + std::to_string(kStartMs + 5'001)).body,
              HasSubstr(R"("code":-1021)"));
}

TEST_F(TokenTest, LogsASocketOnInItsHandshake) {
  EXPECT_EQ(fixture_.Connect({}, "Bearer x")->rejected_with, 401U);
  const auto socket = fixture_.Connect("returnRateLimits=false", "Bearer " + Token());
  EXPECT_THAT(SendText(*socket, "session.status"), HasSubstr(R"("apiKey":"0123456789abcdef")"));
  EXPECT_THAT(SendText(*socket, "account.status"), HasSubstr(R"("status":200)"));
  EXPECT_THAT(SendText(*socket, "session.logout"), HasSubstr(R"("apiKey":null)"));
  EXPECT_THAT(SendText(*socket, "account.status"), HasSubstr(R"("code":-2014)"));
}

TEST_F(TokenTest, LogsASocketOnByARequest) {
  const auto socket = fixture_.Connect("returnRateLimits=false");
  const auto log_on = [&](const std::string& token) {
    return SendText(*socket, "session.logon", R"({"accessToken":")" + token + "\"}");
  };
  EXPECT_THAT(log_on("x"), HasSubstr(R"("code":-1002)"));
  EXPECT_THAT(log_on(""), HasSubstr(R"("code":-1105)"));
  EXPECT_THAT(SendText(*socket, "account.status"), HasSubstr(R"("code":-2014)"));
  EXPECT_THAT(log_on(Token()), HasSubstr(R"("apiKey":"0123456789abcdef")"));
  EXPECT_THAT(SendText(*socket, "userDataStream.subscribe"), HasSubstr(R"("subscriptionId":0)"));
  // A newer token continues the same session.
  fixture_.clock.AdvanceNs(800 * kNsPerSecond);
  EXPECT_THAT(log_on(Token()), HasSubstr(R"("userDataStream":true)"));
  fixture_.clock.AdvanceNs(800 * kNsPerSecond);
  fixture_.keys.tokens.Expire(fixture_.clock.WallNs());
  EXPECT_THAT(SendText(*socket, "account.status"), HasSubstr(R"("status":200)"));
}

TEST_F(TokenTest, ASocketIsLoggedOutWhenItsSessionEndsOrExpires) {
  for (const bool expires : {true, false}) {
    const auto socket = fixture_.Connect("returnRateLimits=false", "Bearer " + Token());
    SendText(*socket, "userDataStream.subscribe");
    if (expires) {
      fixture_.clock.AdvanceNs(kTokenLifeS * kNsPerSecond);
      fixture_.keys.tokens.Expire(fixture_.clock.WallNs());
    } else {
      EndSession();
    }
    EXPECT_THAT(SendText(*socket, "account.status"), HasSubstr(R"("code":-2015)"));
    std::string received;
    while (!received.contains("eventStreamTerminated") ||
           !received.contains(R"("id":null,"status":401)")) {
      fixture_.WaitForTimer();
      while (!socket->texts.empty()) {
        received += socket->Take();
      }
    }
    EXPECT_THAT(SendText(*socket, "session.status"), HasSubstr(R"("apiKey":null)"));
  }
}

TEST_F(TokenTest, AdminActionsNeedThePermissionAndAuditTheSession) {
  const auto create = [&](const std::string& token) {
    return fixture_.Send(HttpMethod::kPost, "/admin/v1/account", {}, "accountId=77",
                         "Bearer " + token);
  };
  EXPECT_THAT(create(Token()).body, HasSubstr(R"("code":-2015)"));
  EXPECT_THAT(fixture_.AuditLines().back(), HasSubstr(R"("apiKey":"0123456789abcdef")"));
  EXPECT_THAT(fixture_.AuditLines().back(), HasSubstr("ATTEMPT"));
  EXPECT_EQ(create("x").body, kRejected);
  EXPECT_EQ(create(Token(kPermissionAdmin, 9)).status, 200U);
  EXPECT_THAT(fixture_.AuditLines().back(), HasSubstr("DONE"));
}

}  // namespace
}  // namespace lockstep
