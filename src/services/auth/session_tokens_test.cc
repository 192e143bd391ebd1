// Tests what sessions permit at the gateways, and what gateways learn about sessions. The gateway
// side is the real code, fed with the service's responses.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "auth/feed/key_change.h"
#include "auth/feed/known_keys.h"
#include "services/auth/account_owners.h"
#include "services/auth/feed_service.h"
#include "services/auth/http/auth_endpoint.h"
#include "services/auth/service_fixture_for_test.h"
#include "services/store/record_store.h"

namespace lockstep {
namespace {

using ::testing::HasSubstr;

constexpr std::int64_t kMinuteNs = 60'000'000'000;

class SessionTokensTest : public ServiceTest {
 protected:
  SessionTokensTest() { Register(); }

  [[nodiscard]] Tokens LogInFor(const SessionAttributes& attributes) {
    const auto tokens = users().LogIn(caller_, "alice", kPassword, "", attributes);
    EXPECT_TRUE(tokens) << tokens.error().message;
    return tokens.value_or(Tokens());
  }
  int LogInCode(const SessionAttributes& attributes) {
    return Code(users().LogIn(caller_, "alice", kPassword, "", attributes));
  }
  // The user that a gateway assigns to these tokens, after it has received the latest changes.
  [[nodiscard]] std::optional<TokenBearer> BearerAt(KnownKeys& gateway, const Tokens& tokens) {
    Sync(gateway);
    return gateway.FindBearer(tokens.access_token, clock_.WallNs());
  }
  void Sync(KnownKeys& gateway) {
    const auto response = service_->feed().Read(position_);
    ASSERT_TRUE(response);
    const auto head =
        ReadFeedResponse(response->bytes, [&](const KeyChange& change) { gateway.Apply(change); });
    ASSERT_TRUE(head);
    position_ = head->position;
  }
  [[nodiscard]] std::size_t EndedSessionRecords() {
    return service_->vault().store().List("key/~", "", 1'000)->size();
  }
  std::string Call(HttpMethod method, std::string_view path, const Tokens& tokens,
                   const std::string& body) {
    for (const AuthEndpoint& endpoint : AuthEndpoints()) {
      if (endpoint.method == method && endpoint.path == path) {
        const auto response = endpoint.handler(
            *service_,
            {.caller = caller_, .access_token = tokens.access_token, .query = "", .body = body});
        return response ? *response : std::to_string(response.error().code);
      }
    }
    return "no such endpoint";
  }

  KnownKeys gateway_;
  FeedPosition position_;
};

TEST_F(SessionTokensTest, ATokenDefaultsToTheMainAccountAndTrading) {
  const auto by_default = BearerAt(gateway_, LogIn());
  ASSERT_TRUE(by_default);
  EXPECT_EQ(by_default->record->account, AccountId(10'001));
  EXPECT_EQ(by_default->record->permissions,
            kPermissionRead | kPermissionTrade | kPermissionTransfer);

  const auto sub = users().AddAccount(caller_, "alice", "bot");
  ASSERT_TRUE(sub);
  Tokens tokens = LogInFor({.account = sub->id, .permissions = kPermissionRead});
  for (int i = 0; i < 2; ++i) {  // the same holds after a refresh
    const auto chosen = BearerAt(gateway_, tokens);
    ASSERT_TRUE(chosen);
    EXPECT_EQ(chosen->record->account, AccountId(sub->id));
    EXPECT_EQ(chosen->record->permissions, kPermissionRead);
    tokens = users().Refresh(caller_, tokens.refresh_token).value_or(Tokens());
  }
}

TEST_F(SessionTokensTest, ALoginCannotExceedTheUsersRights) {
  EXPECT_EQ(LogInCode({.account = 10'002}), -9109);
  EXPECT_EQ(LogInCode({.permissions = 0}), -9101);
  EXPECT_EQ(LogInCode({.permissions = kPermissionAdmin}), -9108);
  ASSERT_TRUE(users().Create(caller_, "olga", kPassword, true));
  const auto tokens = users().LogIn(caller_, "olga", kPassword, "",
                                    {.permissions = kPermissionRead | kPermissionAdmin});
  ASSERT_TRUE(tokens);
  EXPECT_EQ(BearerAt(gateway_, *tokens)->record->permissions, kPermissionRead | kPermissionAdmin);
}

TEST_F(SessionTokensTest, RemovingARoleTakesItFromKeysAndSessions) {
  EXPECT_EQ(LogInCode({.permissions = kPermissionRisk}), -9108);
  EXPECT_EQ(Code(users().SetRoles(caller_, "alice", kPermissionTrade)), -9101);
  ASSERT_TRUE(users().SetRoles(caller_, "alice", kPermissionRisk | kPermissionSupport));
  caller_.has_password = true;
  const auto both = keys().Create(caller_, "alice",
                                  {.permissions = kPermissionRisk | kPermissionSupport}, "", "");
  const auto only = keys().Create(caller_, "alice", {.permissions = kPermissionRisk}, "", "");
  ASSERT_TRUE(both && only);
  const Tokens risk = LogInFor({.permissions = kPermissionRisk});
  const Tokens support = LogInFor({.permissions = kPermissionSupport});
  ASSERT_TRUE(BearerAt(gateway_, risk));

  ASSERT_TRUE(users().SetRoles(caller_, "alice", kPermissionSupport));
  EXPECT_FALSE(BearerAt(gateway_, risk));
  EXPECT_TRUE(BearerAt(gateway_, support));
  EXPECT_EQ(Code(users().Refresh(caller_, risk.refresh_token)), -9106);
  EXPECT_EQ(gateway_.Find(both->key.api_key)->permissions, kPermissionSupport);
  EXPECT_EQ(gateway_.Find(only->key.api_key), nullptr);
  EXPECT_THAT(Log(), HasSubstr("SET_ROLES"));
}

TEST_F(SessionTokensTest, ASubAccountCannotBeASecondApprover) {
  ASSERT_TRUE(users().SetRoles(caller_, "alice", kPermissionFinance));
  ASSERT_TRUE(users().AddAccount(caller_, "alice", "second"));
  EXPECT_EQ(LogInCode({.account = 10'002, .permissions = kPermissionFinance}), -9108);
  EXPECT_EQ(Code(keys().Create(caller_, "alice",
                               {.account = 10'002, .permissions = kPermissionFinance}, "", "")),
            -9108);
}

TEST_F(SessionTokensTest, GatewaysLearnOwnersFromAStoreThatLackedThem) {
  // More accounts than one commit holds.
  for (const char* name : {"bob", "carol"}) {
    Register(name);
    for (std::size_t i = 1; i < UserService::kMaxAccounts; ++i) {
      ASSERT_TRUE(users().AddAccount(caller_, name, "bot"));
    }
  }
  RecordStore& store = service_->vault().store();
  for (const char* prefix : {"owner", "key/^"}) {
    const auto records = store.List(prefix, "", 1'000);
    std::vector<RecordWrite> deletions;
    for (const StoredRecord& record : *records) {
      deletions.push_back({.name = record.name, .expected_version = record.version});
    }
    ASSERT_TRUE(store.Commit(deletions).ok());
  }
  Sync(gateway_);
  EXPECT_EQ(gateway_.MainAccountOf(AccountId(10'003)), AccountId(10'003));

  Open();
  ASSERT_TRUE(users().AddAccount(caller_, "alice", "new"));
  Sync(gateway_);
  KnownKeys resynced;
  resynced.Replace(gateway_);
  EXPECT_EQ(resynced.MainAccountOf(AccountId(10'003)), AccountId(10'002));
  EXPECT_EQ(resynced.SubAccountsOf(AccountId(10'052)).size(), 49U);
  EXPECT_EQ(resynced.SubAccountsOf(AccountId(10'001)), std::vector{AccountId(10'102)});
  EXPECT_TRUE(resynced.SubAccountsOf(AccountId(10'003)).empty());
  EXPECT_EQ(resynced.key_count(), 0U);
  EXPECT_EQ(FindOwner(service_->vault(), 10'101).value_or(""), "carol");

  const std::uint64_t version = *service_->feed().Version();
  Open();
  EXPECT_EQ(*service_->feed().Version(), version);
}

// Otherwise a read-only session could create a key that can trade.
TEST_F(SessionTokensTest, ARestrictedSessionCannotGrantPermissions) {
  const Tokens read_only = LogInFor({.permissions = kPermissionRead});
  const std::string key = R"({"permissions":["READ","TRADE"]})";
  EXPECT_EQ(Call(HttpMethod::kPost, "/auth/v1/key", read_only, key), "-9108");
  EXPECT_EQ(Call(HttpMethod::kPost, "/auth/v1/account", read_only, R"({"label":"bot"})"), "-9108");
  EXPECT_THAT(Call(HttpMethod::kGet, "/auth/v1/keys", read_only, ""), HasSubstr("[]"));
  EXPECT_THAT(Call(HttpMethod::kPost, "/auth/v1/key", LogIn(), key), HasSubstr("secretKey"));
  EXPECT_EQ(Call(HttpMethod::kDelete, "/auth/v1/session", read_only, ""), "{}");
}

TEST_F(SessionTokensTest, GatewaysLearnOfEveryEndedSession) {
  ASSERT_TRUE(users().Create(caller_, "bob", kPassword, false));
  const Tokens bob = LogIn("bob");
  const auto ends = [&](const char* how, const Tokens& tokens, const auto& action) {
    ASSERT_TRUE(BearerAt(gateway_, tokens)) << how;
    action();
    EXPECT_FALSE(BearerAt(gateway_, tokens)) << how;
    EXPECT_TRUE(BearerAt(gateway_, bob)) << how;
  };
  const auto who = [&](const Tokens& tokens) { return *users().Authenticate(tokens.access_token); };
  Tokens tokens = LogIn();
  ends("logged out", tokens,
       [&] { EXPECT_EQ(Code(users().EndSession(caller_, "alice", who(tokens).session)), 0); });
  tokens = LogIn();
  ends("a refresh token was reused", tokens, [&] {
    ASSERT_TRUE(users().Refresh(caller_, tokens.refresh_token));
    EXPECT_NE(Code(users().Refresh(caller_, tokens.refresh_token)), 0);
  });
  tokens = LogIn();
  const Tokens own = LogIn();
  constexpr char kNewPassword[] = "another horse battery";
  ends("the password was changed elsewhere", tokens, [&] {
    EXPECT_EQ(Code(users().ChangePassword(caller_, who(own), kPassword, kNewPassword, "")), 0);
  });
  ends("the password was reset", own,
       [&] { EXPECT_EQ(Code(users().ResetPassword(caller_, "alice", kPassword, false)), 0); });
  tokens = LogIn();
  ends("the user was disabled", tokens,
       [&] { EXPECT_EQ(Code(users().SetDisabled(caller_, "alice", true)), 0); });
}

TEST_F(SessionTokensTest, AGatewayThatWasOfflineLearnsOfEndedSessions) {
  const Tokens tokens = LogIn();
  EXPECT_EQ(Code(users().EndSession(caller_, "alice",
                                    users().Authenticate(tokens.access_token)->session)),
            0);
  KnownKeys late;
  EXPECT_FALSE(BearerAt(late, tokens));
}

TEST_F(SessionTokensTest, EndedSessionsAreDeletedAfterTheirTokensExpire) {
  const auto log_in_and_out = [&] {
    const LoggedIn who = *users().Authenticate(LogIn().access_token);
    EXPECT_EQ(Code(users().EndSession(caller_, "alice", who.session)), 0);
  };
  for (int i = 0; i < 6; ++i) {
    log_in_and_out();
  }
  EXPECT_EQ(EndedSessionRecords(), 6U);
  clock_.AdvanceNs(17 * kMinuteNs);
  for (int i = 0; i < 3; ++i) {
    log_in_and_out();
  }
  EXPECT_EQ(EndedSessionRecords(), 3U) << "each new record removes two old ones";
  // Gateways need no notice about a session whose tokens have all expired.
  const Tokens idle = LogIn();
  const LoggedIn who = *users().Authenticate(idle.access_token);
  clock_.AdvanceNs(17 * kMinuteNs);
  EXPECT_EQ(Code(users().EndSession(caller_, "alice", who.session)), 0);
  EXPECT_EQ(EndedSessionRecords(), 3U);
}

TEST_F(SessionTokensTest, ANewSigningKeyIsKnownBeforeItSignsAndTheOldOneUntilItsLastTokenExpires) {
  const Tokens old = LogIn();
  ASSERT_TRUE(service_->tokens().Rotate());
  Sync(gateway_);
  clock_.AdvanceNs(10 * kMinuteNs);
  const Tokens by_next = LogIn();
  // The gateway received nothing in between: it has known the key for ten minutes.
  EXPECT_TRUE(gateway_.FindBearer(by_next.access_token, clock_.WallNs()));
  EXPECT_TRUE(BearerAt(gateway_, old)) << "in the overlap";
  EXPECT_NE(old.access_token.substr(0, 70), by_next.access_token.substr(0, 70)) << "their headers";
  // If the clock is set back, the old token is no longer expired, but its key has been withdrawn.
  clock_.AdvanceNs(31 * kMinuteNs);
  static_cast<void>(LogIn());
  Sync(gateway_);
  const std::int64_t back_ns = clock_.WallNs() - 40 * kMinuteNs;
  EXPECT_FALSE(gateway_.FindBearer(old.access_token, back_ns));
}

TEST_F(SessionTokensTest, ATokenNeedsThePasswordForAStrongerKey) {
  ASSERT_TRUE(users().SetRoles(caller_, "alice", kPermissionAdmin));
  const std::uint64_t sub = users().AddAccount(caller_, "alice", "bot").value().id;
  const Tokens of_main = LogIn();
  const Tokens of_sub = LogInFor({.account = sub});
  const auto send = [&](HttpMethod method, const Tokens& tokens, const std::string& members,
                        std::string_view path = "/auth/v1/key") {
    const std::string response = Call(method, path, tokens, "{" + members + "}");
    return response.starts_with('{') ? "ok" : response;
  };
  const std::string password = R"(,"password":")" + std::string(kPassword) + '"';
  const std::string withdraws = R"("permissions":["WITHDRAW"],"addresses":["0.0.0.0/0"])";
  for (const auto& [tokens, members] : {std::pair(of_main, withdraws),
                                        {of_main, R"("permissions":["ADMIN"])"},
                                        {of_sub, R"("accountId":10001)"}}) {
    EXPECT_EQ(send(HttpMethod::kPost, tokens, members), "-9117") << members;
    EXPECT_EQ(send(HttpMethod::kPost, tokens, members + R"(,"password":"guess")"), "-9103");
    EXPECT_EQ(send(HttpMethod::kPost, tokens, members + password), "ok");
    clock_.AdvanceNs(kMinuteNs);  // passwords count as login attempts
  }
  EXPECT_EQ(send(HttpMethod::kPost, of_sub, R"("accountId":)" + std::to_string(sub)), "ok");
  EXPECT_EQ(send(HttpMethod::kPost, of_main, R"("permissions":["TRADE"])"), "ok");

  // A change or a rotation is no way around.
  const auto all = keys().List("alice").value();
  const std::string strong = R"("apiKey":")" + all.front().api_key + '"';
  const std::string weak = R"("apiKey":")" + all.back().api_key + '"';
  EXPECT_EQ(send(HttpMethod::kPut, of_main, weak + "," + withdraws), "-9117");
  EXPECT_EQ(send(HttpMethod::kPut, of_sub, weak + R"(,"label":"mine")"), "-9117");
  EXPECT_EQ(send(HttpMethod::kPut, of_main, strong + R"(,"addresses":["10.0.0.1"])"), "-9117");
  EXPECT_EQ(send(HttpMethod::kPut, of_main, strong + R"(,"label":"payouts")"), "ok");
  EXPECT_EQ(send(HttpMethod::kPost, of_main, strong, "/auth/v1/key/rotation"), "-9117");
  EXPECT_EQ(send(HttpMethod::kPost, of_main, strong + password, "/auth/v1/key/rotation"), "ok");
}

}  // namespace
}  // namespace lockstep
