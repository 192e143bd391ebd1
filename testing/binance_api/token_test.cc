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

constexpr char kOrder[] = "symbol=BTCUSDT&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=100";
constexpr char kRejected[] =
    R"({"code":-1002,"msg":"The access token is wrong or expired, or its session has ended."})";
constexpr std::int64_t kStartMs = World::kStartNs / 1'000'000;

class TokenTest : public ::testing::Test {
 protected:
  static constexpr std::uint32_t kOfTraders = kPermissionRead | kPermissionTrade;

  TokenTest() { world_.keys.tokens.PutKey(signer_.key()); }

  // A token for the account of the maker or the operator. The permissions of a session never
  // change.
  [[nodiscard]] std::string Token(std::uint32_t permissions = kOfTraders,
                                  std::uint64_t account = 1) const {
    const std::int64_t now_s = world_.clock.WallNs() / kNsPerSecond;
    return signer_.Sign(
        {.user = "alice",
         .session = permissions == kOfTraders ? session_ : OtherSession(permissions),
         .account = AccountId(account),
         .permissions = permissions,
         .issued_s = now_s,
         .expires_s = now_s + kTokenLifeS});
  }
  Answer Place(const std::string& token, const std::string& more = {}) {
    return world_.Send(HttpMethod::kPost, "/api/v3/order", {}, kOrder + more, "Bearer " + token);
  }
  Answer Ask(const std::string& token, const std::string& query = {}) {
    return world_.Send(HttpMethod::kGet, "/api/v3/openOrders", query, {}, "Bearer " + token);
  }
  std::string Say(TestSocket& socket, const std::string& method, const std::string& params = "{}") {
    world_.Say(socket, R"({"id":1,"method":")" + method + R"(","params":)" + params + "}");
    return socket.Take();
  }
  void EndSession() {
    world_.keys.tokens.EndSession(session_, world_.clock.WallNs() + 1'000 * kNsPerSecond);
  }

  [[nodiscard]] static std::string OtherSession(std::uint32_t permissions) {
    return "session of " + std::to_string(10'000 + permissions);
  }

  World world_;
  const testing_support::TokenSigner signer_{"k1"};
  const std::string session_ = "0123456789abcdef";
};

TEST_F(TokenTest, TakesThePlaceOfKeyAndSignature) {
  EXPECT_THAT(Place(Token()).body, HasSubstr(R"("orderId":1,)"));
  EXPECT_THAT(Ask(Token()).body, HasSubstr(R"("orderId":1,)"));
  EXPECT_EQ(Ask("x").body, kRejected);
  EXPECT_EQ(Ask("x").status, 401U);
  EXPECT_EQ(Ask(testing_support::TokenSigner("k1").Sign({})).body, kRejected);
  EndSession();
  EXPECT_EQ(Place(Token()).body, kRejected);
}

TEST_F(TokenTest, ASignatureGoesBefore) {
  const std::string query = world_.Sign("", world_.taker) + "&apiKey=" + world_.taker.api_key;
  EXPECT_EQ(Place(Token()).status, 200U);
  EXPECT_EQ(Ask("x", query).body, "[]") << "the taker has no orders; the invalid token is ignored";
}

TEST_F(TokenTest, PermitsWhatItNames) {
  EXPECT_EQ(Ask(Token(kPermissionRead)).status, 200U);
  EXPECT_THAT(Place(Token(kPermissionRead)).body, HasSubstr(R"("code":-2015)"));
  EXPECT_THAT(Ask(Token(kPermissionTransfer)).body, HasSubstr(R"("code":-2015)"));
}

// A token is the same for all requests. So a repeated request is only recognised if it contains a
// timestamp or a nonce.
TEST_F(TokenTest, OrdersAreTheSameWhenTheySaySo) {
  EXPECT_THAT(Place(Token()).body, HasSubstr(R"("orderId":1,)"));
  EXPECT_THAT(Place(Token()).body, HasSubstr(R"("orderId":2,)")) << "two orders of one text";
  const std::string time = "&timestamp=" + std::to_string(kStartMs);
  const Answer timed = Place(Token(), time);
  EXPECT_THAT(timed.body, HasSubstr(R"("orderId":3,)"));
  EXPECT_EQ(Place(Token(), time).body, timed.body) << "sent again";
  const Answer named = Place(Token(), "&nonce=a");
  EXPECT_THAT(named.body, HasSubstr(R"("orderId":4,)"));
  EXPECT_EQ(Place(Token(), "&nonce=a").body, named.body);
  EXPECT_THAT(Place(Token(), "&nonce=b").body, HasSubstr(R"("orderId":5,)"));
}

TEST_F(TokenTest, ATimeThatIsThereIsLookedAt) {
  EXPECT_EQ(Ask(Token(), "recvWindow=5000").status, 200U);
  EXPECT_THAT(Ask(Token(), "timestamp=" + std::to_string(kStartMs - 5'001)).body,
              HasSubstr(R"("code":-1021)"));
  EXPECT_THAT(Ask(Token(), "timestamp=" + std::to_string(kStartMs + 5'001)).body,
              HasSubstr(R"("code":-1021)"));
}

TEST_F(TokenTest, LogsASocketOnInItsHandshake) {
  EXPECT_EQ(world_.Connect({}, "Bearer x")->refused_with, 401U);
  const auto socket = world_.Connect("returnRateLimits=false", "Bearer " + Token());
  EXPECT_THAT(Say(*socket, "session.status"), HasSubstr(R"("apiKey":"0123456789abcdef")"));
  EXPECT_THAT(Say(*socket, "account.status"), HasSubstr(R"("status":200)"));
  EXPECT_THAT(Say(*socket, "session.logout"), HasSubstr(R"("apiKey":null)"));
  EXPECT_THAT(Say(*socket, "account.status"), HasSubstr(R"("code":-2014)"));
}

TEST_F(TokenTest, LogsASocketOnByARequest) {
  const auto socket = world_.Connect("returnRateLimits=false");
  const auto log_on = [&](const std::string& token) {
    return Say(*socket, "session.logon", R"({"accessToken":")" + token + "\"}");
  };
  EXPECT_THAT(log_on("x"), HasSubstr(R"("code":-1002)"));
  EXPECT_THAT(log_on(""), HasSubstr(R"("code":-1105)"));
  EXPECT_THAT(Say(*socket, "account.status"), HasSubstr(R"("code":-2014)"));
  EXPECT_THAT(log_on(Token()), HasSubstr(R"("apiKey":"0123456789abcdef")"));
  EXPECT_THAT(Say(*socket, "userDataStream.subscribe"), HasSubstr(R"("subscriptionId":0)"));
  // A newer token continues the same session.
  world_.clock.AdvanceNs(800 * kNsPerSecond);
  EXPECT_THAT(log_on(Token()), HasSubstr(R"("userDataStream":true)"));
  world_.clock.AdvanceNs(800 * kNsPerSecond);
  world_.keys.tokens.Expire(world_.clock.WallNs());
  EXPECT_THAT(Say(*socket, "account.status"), HasSubstr(R"("status":200)"));
}

TEST_F(TokenTest, ASocketIsLoggedOutWhenItsSessionEndsOrExpires) {
  for (const bool expires : {true, false}) {
    const auto socket = world_.Connect("returnRateLimits=false", "Bearer " + Token());
    Say(*socket, "userDataStream.subscribe");
    if (expires) {
      world_.clock.AdvanceNs(kTokenLifeS * kNsPerSecond);
      world_.keys.tokens.Expire(world_.clock.WallNs());
    } else {
      EndSession();
    }
    EXPECT_THAT(Say(*socket, "account.status"), HasSubstr(R"("code":-2015)"));
    std::string told;
    while (!told.contains("eventStreamTerminated") || !told.contains(R"("id":null,"status":401)")) {
      world_.WaitForTimer();
      while (!socket->texts.empty()) {
        told += socket->Take();
      }
    }
    EXPECT_THAT(Say(*socket, "session.status"), HasSubstr(R"("apiKey":null)"));
  }
}

TEST_F(TokenTest, OperatorsNeedTheirPermissionAndLeaveTheirSessionInTheLog) {
  const auto create = [&](const std::string& token) {
    return world_.Send(HttpMethod::kPost, "/admin/v1/account", {}, "accountId=77",
                       "Bearer " + token);
  };
  EXPECT_THAT(create(Token()).body, HasSubstr(R"("code":-2015)"));
  EXPECT_THAT(world_.AuditLines().back(), HasSubstr(R"("apiKey":"0123456789abcdef")"));
  EXPECT_THAT(world_.AuditLines().back(), HasSubstr("ATTEMPT"));
  EXPECT_EQ(create("x").body, kRejected);
  EXPECT_EQ(create(Token(kPermissionAdmin, 9)).status, 200U);
  EXPECT_THAT(world_.AuditLines().back(), HasSubstr("DONE"));
}

}  // namespace
}  // namespace lockstep
