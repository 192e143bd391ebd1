// Tests what one operator can get from the service's endpoints alone, and what takes two.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "auth/token.h"
#include "base/time_units.h"
#include "net/http_request.h"
#include "protocol/permissions.h"
#include "services/auth/credentials/password_code.h"
#include "services/auth/customer_reset.h"
#include "services/auth/feed_service.h"
#include "services/auth/http/auth_endpoint.h"
#include "services/auth/key_service.h"
#include "services/auth/service_fixture_for_test.h"
#include "services/auth/user_records.h"
#include "services/auth/user_roles.h"
#include "services/auth/user_service.h"

namespace lockstep {
namespace {

constexpr int kForbidden = -9108;
constexpr int kNeedsSecond = -9119;
constexpr std::uint32_t kWhileHeld = kPermissionRead | kPermissionCancel | kPermissionReduce;

class SeparateDutiesTest : public ServiceTest {
 protected:
  SeparateDutiesTest() {
    settings_.separates_duties = true;
    settings_.attempts = {.by_address_per_minute = 1'000, .by_name_per_minute = 1'000};
    Open();
    caller_.has_password = true;
    Register();
    for (const char* const name : {"olga", "oscar"}) {
      EXPECT_TRUE(users().Create(host_, name, kPassword, true));
    }
  }

  // Returns the response's body, or its error code.
  std::string Post(const std::string& name, std::string_view path, const std::string& query,
                   SessionAttributes login = {.permissions = kPermissionAdmin}) {
    const Tokens tokens = users().LogIn(caller_, name, kPassword, "", login).value();
    const auto endpoint = std::ranges::find_if(AuthEndpoints(), [&](const AuthEndpoint& one) {
      return one.method == HttpMethod::kPost && one.path == "/auth/v1/" + std::string(path);
    });
    const auto response = endpoint->handler(
        *service_,
        {.caller = caller_, .access_token = tokens.access_token, .query = query, .body = ""});
    return response ? *response : std::to_string(response.error().code);
  }
  static int CodeIn(const std::string& response) {
    return response.starts_with('{') ? 0 : std::stoi(response);
  }
  int Grant(const std::string& by, const ApiKey& key, const std::string& permissions) {
    return CodeIn(Post(by, "customer/grant",
                       "name=" + key.user + "&key=" + key.api_key + "&permissions=" + permissions));
  }
  int Lift(const std::string& by) { return CodeIn(Post(by, "customer/lift-hold", "name=alice")); }
  // These return the one-time code.
  std::string Import(const std::string& name, const std::string& more = "") {
    std::string code = NewPasswordCode();
    const std::string user = name + ":" + HashOfPasswordCode(name, code);
    EXPECT_EQ(CodeIn(Post("olga", "import", "name=old&codeDays=30&users=" + user + more)), 0);
    return code;
  }
  std::string ResetAlice(const std::string& by) { return Reset(by, "alice"); }
  std::string Reset(const std::string& by, const std::string& name) {
    constexpr std::string_view kMember = R"("oneTimeCode":")";
    const std::string response = Post(by, "customer/reset", "what=PASSWORD&name=" + name);
    const std::size_t at = response.find(kMember) + kMember.size();
    return response.substr(at, response.find('"', at) - at);
  }
  void Redeem(const std::string& code, const std::string& name = "alice") {
    ASSERT_TRUE(users().RedeemPasswordCode(caller_, name, code, kPassword));
  }
  // As a gateway reads them.
  std::uint32_t PermissionsIn(const Tokens& tokens) {
    return service_->tokens().Verify(tokens.access_token).value().value().permissions;
  }
  AuthResult<NewApiKey> NewKey(const std::string& user, std::uint32_t permissions) {
    return keys().Create(caller_, user, {.permissions = permissions}, "", "");
  }
  std::uint32_t StoredPermissions(const ApiKey& key) {
    return keys().Find(key.api_key)->permissions;
  }

  const Caller host_{.by = "CLI", .is_trusted = true};
};

TEST_F(SeparateDutiesTest, RelayIsARoleBesidesAdmin) {
  const KeyAttributes relay{.permissions = kPermissionAdmin | kPermissionRelay};
  EXPECT_EQ(Code(keys().Create(host_, "olga", relay, "", "")), kForbidden);
  ASSERT_TRUE(users().SetRoles(host_, "olga", kPermissionAdmin | kPermissionRelay));
  EXPECT_EQ(RolesOf(*users().Find("olga")), kAllRoles);
  const ApiKey key = keys().Create(host_, "olga", relay, "", "").value().key;
  EXPECT_EQ(ToKeyChange(key).permissions, relay.permissions);
  ASSERT_TRUE(users().SetRoles(host_, "olga", kPermissionAdmin));
  EXPECT_EQ(StoredPermissions(key), kPermissionAdmin);
}

TEST_F(SeparateDutiesTest, NobodyGetsAProgramsPermissionAlone) {
  ASSERT_TRUE(users().SetRoles(host_, "olga", kAllRoles));
  const ApiKey plain = NewKey("olga", kPermissionRead).value().key;
  for (const std::uint32_t bit : {kPermissionRelay, kPermissionCustody, kPermissionFeed}) {
    EXPECT_EQ(Code(NewKey("olga", bit)), kForbidden);
    EXPECT_EQ(Code(keys().Change(caller_, "olga", plain.api_key, {.permissions = bit}, "")),
              kForbidden);
    const std::string program =
        keys()
            .Create(host_, "olga", {.permissions = bit, .addresses = {{"10.0.0.1"}}}, "", "")
            .value()
            .key.api_key;
    EXPECT_EQ(Code(keys().Rotate(caller_, "olga", program, 0, "", "")), kForbidden);
    EXPECT_EQ(Code(keys().Change(caller_, "olga", program, {.addresses = {{"10.0.0.2"}}}, "")),
              kForbidden);
    EXPECT_EQ(Code(keys().Change(caller_, "olga", program, {.label = "renamed"}, "")), 0);
    EXPECT_EQ(Code(users().LogIn(caller_, "olga", kPassword, "", {.permissions = bit})),
              kForbidden);
    const SessionAttributes both{.permissions = bit | kPermissionAdmin};
    EXPECT_EQ(PermissionsIn(users().LogIn(caller_, "olga", kPassword, "", both).value()),
              kPermissionAdmin);
  }
}

TEST_F(SeparateDutiesTest, AnEarlierLoginLosesAProgramsPermissionAndIsNoSecondOperator) {
  settings_.separates_duties = false;
  Open();
  const SessionAttributes both{.permissions = kPermissionAdmin | kPermissionCustody};
  const Tokens earlier = users().LogIn(caller_, "olga", kPassword, "", both).value();
  EXPECT_EQ(PermissionsIn(earlier), both.permissions);
  EXPECT_EQ(Code(NewKey("alice", kPermissionFeed)), 0);
  EXPECT_EQ(CodeIn(Post("olga", "customer/lift-hold", "name=alice", both)), kForbidden);
  EXPECT_EQ(CodeIn(Post("olga", "customer/grant", "name=alice", both)), kForbidden);
  settings_.separates_duties = true;
  Open();
  EXPECT_EQ(PermissionsIn(users().Refresh(caller_, earlier.refresh_token).value()),
            kPermissionAdmin);
}

TEST_F(SeparateDutiesTest, AGrantTakesTwoUsersWhoAskForTheSame) {
  const ApiKey key = NewKey("olga", kPermissionRead).value().key;
  EXPECT_EQ(Grant("olga", key, "FEED"), kNeedsSecond);
  EXPECT_EQ(Grant("olga", key, "FEED"), kNeedsSecond);
  const SessionAttributes sub_account{.account = users().AddAccount(caller_, "olga", "x")->id,
                                      .permissions = kPermissionAdmin};
  EXPECT_EQ(CodeIn(Post("olga", "customer/grant", "name=olga&permissions=FEED&key=" + key.api_key,
                        sub_account)),
            kNeedsSecond);
  EXPECT_EQ(Grant("oscar", key, "FEED,CUSTODY"), kNeedsSecond);
  EXPECT_EQ(StoredPermissions(key), kPermissionRead);
  EXPECT_EQ(Grant("olga", key, "CUSTODY,FEED"), 0);
  EXPECT_EQ(Grant("olga", key, "CUSTODY,FEED"), 0) << "a resent request";
  EXPECT_EQ(StoredPermissions(key), kPermissionRead | kPermissionFeed | kPermissionCustody);
  EXPECT_EQ(Grant("olga", key, "RELAY"), kForbidden) << "the user lacks the role";
  EXPECT_EQ(Grant("olga", key, "ADMIN"), -9101);
  EXPECT_THAT(Log(), testing::HasSubstr(R"("act":"PROPOSE_GRANT")"));
}

TEST_F(SeparateDutiesTest, AProposedGrantEndsAfterADayOrAChangeAndStaysWithItsKey) {
  const ApiKey key = NewKey("alice", kPermissionRead).value().key;
  EXPECT_EQ(Grant("olga", key, "FEED"), kNeedsSecond);
  clock_.AdvanceNs(kNsPerDay);
  EXPECT_EQ(Grant("oscar", key, "FEED"), kNeedsSecond);
  ASSERT_TRUE(keys().Change(caller_, "alice", key.api_key, {.label = "other"}, ""));
  EXPECT_EQ(Grant("olga", key, "FEED"), kNeedsSecond);
  const ApiKey next = keys().Rotate(caller_, "alice", key.api_key, 60, "", "").value().key;
  EXPECT_EQ(Grant("oscar", next, "FEED"), kNeedsSecond);
}

TEST_F(SeparateDutiesTest, AHoldLastsADayFromTheUseOfTheCode) {
  const std::uint64_t sub_account = users().AddAccount(caller_, "alice", "x")->id;
  const std::string code = ResetAlice("olga");
  clock_.AdvanceNs(kNsPerDay - kNsPerSecond);
  Redeem(code);
  clock_.AdvanceNs(kNsPerDay - kNsPerSecond);
  const Tokens held =
      users().LogIn(caller_, "alice", kPassword, "", {.account = sub_account}).value();
  EXPECT_EQ(PermissionsIn(held), kWhileHeld);
  EXPECT_EQ(users().Authenticate(held.access_token)->permissions, kDefaultPermissions)
      << "the customer can still secure the login";
  const Tokens refreshed = users().Refresh(caller_, held.refresh_token).value();
  EXPECT_EQ(PermissionsIn(refreshed), kWhileHeld);
  const ApiKey key = NewKey("alice", kPermissionRead).value().key;
  for (const std::uint32_t bit : {kPermissionTrade, kPermissionTransfer}) {
    EXPECT_EQ(Code(NewKey("alice", bit)), kForbidden);
    EXPECT_EQ(Code(keys().Change(caller_, "alice", key.api_key, {.permissions = bit}, "")),
              kForbidden);
  }
  clock_.AdvanceNs(kNsPerSecond);
  EXPECT_EQ(PermissionsIn(users().Refresh(caller_, refreshed.refresh_token).value()),
            kDefaultPermissions);
  EXPECT_EQ(Code(NewKey("alice", kPermissionTrade)), 0);
}

TEST_F(SeparateDutiesTest, AnAuthenticatorResetHoldsLoginsAndRevealsNoKey) {
  const ApiKey bot = NewKey("alice", kDefaultPermissions).value().key;
  const LoggedIn who = users().Authenticate(LogIn().access_token).value();
  const std::string secret = users().OfferTotp(caller_, who, kPassword).value();
  ASSERT_TRUE(users().ConfirmTotp(caller_, who, CodeOf(secret)));
  ASSERT_EQ(CodeIn(Post("olga", "customer/reset", "name=alice&what=AUTHENTICATOR")), 0);
  EXPECT_EQ(PermissionsIn(LogIn()), kWhileHeld);
  EXPECT_EQ(Code(keys().Rotate(caller_, "alice", bot.api_key, 0, "", "")), kForbidden);
  EXPECT_EQ(StoredPermissions(bot), kDefaultPermissions);
  Redeem(ResetAlice("oscar"));
  EXPECT_EQ(Lift("olga"), kNeedsSecond) << "another operator's later reset does not free the first";
}

TEST_F(SeparateDutiesTest, OnlyAnotherOperatorOrTheHostLiftsAHold) {
  Redeem(ResetAlice("olga"));
  EXPECT_EQ(Lift("olga"), kNeedsSecond);
  EXPECT_EQ(CodeIn(Post("alice", "customer/lift-hold", "name=alice", {})), kForbidden);
  EXPECT_EQ(PermissionsIn(LogIn()), kWhileHeld);
  EXPECT_EQ(Lift("oscar"), 0);
  EXPECT_EQ(PermissionsIn(LogIn()), kDefaultPermissions);
  EXPECT_EQ(users().Find("alice")->held_until_ms, 0);

  Redeem(ResetAlice("olga"));
  ASSERT_TRUE(users().ResetPassword(host_, "alice", kPassword, false));
  EXPECT_EQ(PermissionsIn(LogIn()), kDefaultPermissions);
}

TEST_F(SeparateDutiesTest, TheBytesOfALiftDoNotLiftALaterHold) {
  const CustomerReset lift{.user = "alice", .request_id = "1", .operator_name = "oscar"};
  static_cast<void>(ResetAlice("olga"));
  EXPECT_EQ(Code(LiftResetHold(service_->vault(), caller_, lift)), 0);
  EXPECT_EQ(Code(LiftResetHold(service_->vault(), caller_, lift)), 0) << "a resent request";
  static_cast<void>(ResetAlice("olga"));
  EXPECT_EQ(Code(LiftResetHold(service_->vault(), caller_, lift)), -9111);
}

TEST_F(SeparateDutiesTest, ACodeThatIsKeptUntilAfterALiftBeginsAHold) {
  const std::string code = ResetAlice("olga");
  EXPECT_EQ(Lift("oscar"), 0);
  Redeem(code);
  EXPECT_EQ(PermissionsIn(LogIn()), kWhileHeld);
  EXPECT_EQ(Lift("olga"), kNeedsSecond);
}

TEST_F(SeparateDutiesTest, TheHoldOfAnImportOutlastsTimeAndResets) {
  const std::string first = Import("ann");
  Import("ben");
  const std::string second = Import("ben", "&newCodes=true");
  Import("alice");
  Import("cid");
  clock_.AdvanceNs(2 * kNsPerDay);
  Redeem(first, "ann");
  Redeem(second, "ben");
  Redeem(Reset("olga", "cid"), "cid");
  clock_.AdvanceNs(400 * kNsPerDay);
  EXPECT_EQ(PermissionsIn(LogIn()), kDefaultPermissions) << "an import touches no other user";
  for (const std::string name : {"ann", "ben", "cid"}) {
    EXPECT_EQ(PermissionsIn(LogIn(name)), kWhileHeld);
    EXPECT_EQ(Code(NewKey(name, kPermissionTrade)), kForbidden);
    EXPECT_EQ(CodeIn(Post("olga", "customer/lift-hold", "name=" + name)), kNeedsSecond);
    EXPECT_EQ(CodeIn(Post("oscar", "customer/lift-hold", "name=" + name)), 0);
    EXPECT_EQ(PermissionsIn(LogIn(name)), kDefaultPermissions);
  }
}

TEST_F(SeparateDutiesTest, ASecondOperatorLiftsTheHoldsOfAnImportsUsedCodes) {
  const auto lift = [&](const std::string& by, const std::string& import = "old") {
    return Post(by, "import/lift-holds", "name=" + import);
  };
  for (int number = 0; number < 40; ++number) {  // more than one commit
    const std::string name = "ann" + std::to_string(number);
    Redeem(Import(name), name);
    clock_.AdvanceNs(60 * kNsPerSecond);
  }
  const std::string kept = Import("ben");
  EXPECT_EQ(lift("olga"), R"({"lifted":0,"refused":40,"last":"oscar"})");
  EXPECT_EQ(lift("oscar", "other"), R"({"lifted":0,"refused":0,"last":"oscar"})");
  EXPECT_EQ(PermissionsIn(LogIn("ann9")), kWhileHeld);
  EXPECT_EQ(lift("oscar"), R"({"lifted":40,"refused":0,"last":"oscar"})");
  EXPECT_EQ(PermissionsIn(LogIn("ann9")), kDefaultPermissions);
  EXPECT_EQ(users().Find("ann9")->held_until_ms, 0);

  Redeem(Reset("olga", "ann9"), "ann9");
  EXPECT_EQ(lift("oscar"), R"({"lifted":0,"refused":0,"last":"oscar"})") << "a later reset";
  Redeem(kept, "ben");
  clock_.AdvanceNs(2 * kNsPerDay);
  EXPECT_EQ(PermissionsIn(LogIn("ben")), kWhileHeld);
}

TEST_F(SeparateDutiesTest, WithoutTheSettingAResetHoldsOnlyWithdrawals) {
  settings_.separates_duties = false;
  Open();
  Redeem(ResetAlice("olga"));
  EXPECT_EQ(PermissionsIn(LogIn()), kDefaultPermissions);
  EXPECT_EQ(Lift("oscar"), 0);
  EXPECT_GT(users().Find("alice")->held_until_ms, clock_.WallNs() / kNsPerMs);
  Redeem(Import("ann"), "ann");
  EXPECT_EQ(PermissionsIn(LogIn("ann")), kDefaultPermissions);
  EXPECT_EQ(users().Find("ann")->held_until_ms, 0);
}

}  // namespace
}  // namespace lockstep
