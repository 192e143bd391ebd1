// Access tokens from the Auth service, used at an exchange in another process.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <chrono>
#include <cstdint>
#include <string>
#include <thread>

#include "testing/support/auth_user.h"
#include "testing/support/http_get.h"
#include "testing/support/raw_connection.h"
#include "testing/system/auth_fixture.h"

namespace lockstep::testing_system {
namespace {

using ::testing::HasSubstr;
using Clock = std::chrono::steady_clock;

constexpr char kOrder[] =
    "symbol=BTCUSDT&side=BUY&type=LIMIT&timeInForce=GTC&quantity=0.001&price=50000";
constexpr char kRejected[] = R"("code":-1002)";

class TokenTest : public AuthTest {
 protected:
  // Starts both processes and funds a user.
  void StartServices() {
    ASSERT_NO_FATAL_FAILURE(StartAuth());
    ASSERT_NO_FATAL_FAILURE(StartTrading());
    alice_ = AuthUser(auth_address_);
    ASSERT_NO_FATAL_FAILURE(Fund(alice_.RegisterAndLogIn("alice")));
  }
  [[nodiscard]] static std::string LogIn(AuthUser& user, const std::string& name,
                                         const std::string& more = {}) {
    return JsonMember(
        user.Send("POST", "login",
                  R"({"name":")" + name + R"(","password":")" + kPassword + '"' + more + "}"),
        "accessToken");
  }
  [[nodiscard]] HttpResponse Send(const std::string& method, const std::string& target,
                                  const std::string& token) const {
    return HttpSend(exchange_->http_address(), method, target, "",
                    "Authorization: Bearer " + token + "\r\n");
  }
  [[nodiscard]] std::string Order(const std::string& token) const {
    return Send("POST", std::string("/api/v3/order?") + kOrder, token).body;
  }
  // Sends a test order, which is only validated. "{}" means that the order would be accepted.
  [[nodiscard]] std::string Try(const std::string& token) const {
    return Send("POST", std::string("/api/v3/order/test?") + kOrder, token).body;
  }

  AuthUser alice_{""};
};

TEST_F(TokenTest, TradesUntilItsSessionEndsEvenUnderLoad) {
  ASSERT_NO_FATAL_FAILURE(StartServices());
  const std::string other = LogIn(alice_, "alice");
  const Credentials key = alice_.CreateKey();
  ASSERT_NO_FATAL_FAILURE(AwaitKeys(1));
  EXPECT_THAT(Order(alice_.token()), HasSubstr(R"("status":"NEW")"));
  EXPECT_THAT(Order("x" + alice_.token()), HasSubstr(kRejected));

  std::atomic<bool> stop{false};
  std::atomic<std::uint64_t> orders{0};
  std::thread load([&] {
    while (!stop) {
      orders += Trade(key).empty() ? 1 : 0;
    }
  });
  alice_.Send("DELETE", "session", "");
  const auto ended = Clock::now();
  while (!Try(alice_.token()).contains(kRejected)) {
    ASSERT_LT(Clock::now() - ended, std::chrono::seconds(20))
        << "the token's orders are still accepted";
  }
  EXPECT_EQ(Try(other), "{}") << "another session must continue";
  stop = true;
  load.join();
  EXPECT_GT(orders, 0U);
}

TEST_F(TokenTest, IsAcceptedByANodeThatStartsWithoutTheService) {
  ASSERT_NO_FATAL_FAILURE(StartServices());
  const std::string ended = LogIn(alice_, "alice");
  const std::string kept = alice_.token();
  ASSERT_THAT(Order(ended), HasSubstr(R"("status":"NEW")"));
  alice_.SetToken(ended);
  alice_.Send("DELETE", "session", "");
  while (!Try(ended).contains(kRejected)) {
  }
  alice_.SetToken(kept);
  const std::string session = JsonMember(alice_.Send("GET", "sessions", ""), "id");
  auth_->Kill();
  exchange_->Kill();
  ASSERT_NO_FATAL_FAILURE(StartTrading());
  EXPECT_THAT(Order(kept), HasSubstr(R"("status":"NEW")"));
  EXPECT_THAT(Order(ended), HasSubstr(kRejected));
  // An operator can still revoke the session while the service is unreachable.
  const Finished revoked = RunLockstep({"admin", "--keys", exchange_->keys_path(), "key", "revoke",
                                        session, "--node", exchange_->http_address()});
  EXPECT_EQ(revoked.exit_code, 0) << revoked.output;
  EXPECT_THAT(Order(kept), HasSubstr(kRejected));
}

TEST_F(TokenTest, StaysValidAfterSigningKeyRotation) {
  ASSERT_NO_FATAL_FAILURE(StartServices());
  EXPECT_EQ(RunLockstep({"auth", "rotate-token-key", "--data", AuthData()}).exit_code, 0);
  EXPECT_THAT(Order(alice_.token()), HasSubstr(R"("status":"NEW")"));
  EXPECT_THAT(Order(LogIn(alice_, "alice")), HasSubstr(R"("status":"NEW")"));
}

TEST_F(TokenTest, GrantsOnlyThePermissionsRequestedAtLogin) {
  ASSERT_NO_FATAL_FAILURE(StartServices());
  const std::string read_only_token = LogIn(alice_, "alice", R"(,"permissions":["READ"])");
  EXPECT_EQ(Send("GET", "/api/v3/account", read_only_token).status, 200);
  EXPECT_THAT(Order(read_only_token), HasSubstr(R"("code":-2015)"));

  const std::string action = "/admin/v1/account?accountId=777";
  EXPECT_THAT(Send("POST", action, alice_.token()).body, HasSubstr(R"("code":-2015)"));
  ASSERT_EQ(
      RunLockstep({"auth", "user", "create", "olga", "--operator", "--data", AuthData()}, kPassword)
          .exit_code,
      0);
  AuthUser olga(auth_address_);
  EXPECT_THAT(Send("POST", action, LogIn(olga, "olga")).body, HasSubstr(R"("code":-2015)"))
      << "ADMIN must be requested at login";
  const std::string admin = LogIn(olga, "olga", R"(,"permissions":["ADMIN"])");
  EXPECT_EQ(Send("POST", action, admin).status, 200);
}

TEST_F(TokenTest, AuthenticatesAWebSocket) {
  ASSERT_NO_FATAL_FAILURE(StartServices());
  const std::string& address = exchange_->http_address();
  const auto port = static_cast<std::uint16_t>(std::stoul(address.substr(address.rfind(':') + 1)));
  const auto upgrade = [&](testing_support::RawConnection& socket, const std::string& token) {
    return socket.Upgrade("/ws-api/v3", "Authorization: Bearer " + token + "\r\n");
  };
  testing_support::RawConnection stranger(port);
  EXPECT_THAT(upgrade(stranger, "x"), HasSubstr("401"));
  testing_support::RawConnection socket(port);
  EXPECT_THAT(upgrade(socket, alice_.token()), HasSubstr("101"));
  socket.Send(testing_support::ClientText(R"({"id":1,"method":"account.status"})"));
  EXPECT_THAT(socket.ReadText(), HasSubstr(R"("status":200)"));
  // The exchange logs the connection out when the session ends, even if the client sends nothing.
  alice_.Send("DELETE", "session", "");
  EXPECT_THAT(socket.ReadText(), HasSubstr(R"("id":null,"status":401)"));
}

}  // namespace
}  // namespace lockstep::testing_system
