// Tests that an account keeps its owner, and a revocation its effect, when the service's store goes
// back. The gateway is a real key feed with its copy on disk.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <future>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "auth/crypto/master_key.h"
#include "auth/feed/gateway_report.h"
#include "auth/feed/key_change.h"
#include "auth/feed/key_feed.h"
#include "auth/feed/key_source.h"
#include "auth/key_store.h"
#include "base/logging.h"
#include "base/status.h"
#include "base/strong_id.h"
#include "base/time_units.h"
#include "protocol/permissions.h"
#include "services/auth/auth_service.h"
#include "services/auth/customer_reset.h"
#include "services/auth/feed_service.h"
#include "services/auth/service_fixture_for_test.h"
#include "services/auth/user_records.h"
#include "services/auth/user_service.h"

namespace lockstep {
namespace {

class StoreRepairTest : public ServiceTest {
 protected:
  static constexpr std::uint32_t kTrades = kPermissionRead | kPermissionTrade;

  StoreRepairTest() {
    caller_.is_trusted = true;
    Register();
  }

  // Starts the gateway, and returns once it has everything that the service has.
  const KeyStore& Connect() {
    Start(std::make_unique<LocalKeySource>(service_->feed()));
    EXPECT_TRUE(gateway_->AwaitContact(60'000));
    gateway_->Stop();
    clock_.AdvanceNs(kNsPerSecond);
    return gateway_->keys();
  }
  void Start(std::unique_ptr<KeySource> source) {
    gateway_.reset();
    clock_.AdvanceNs(kNsPerSecond);
    gateway_ = std::make_unique<KeyFeed>(
        KeyFeed::Options{.copy_path = elsewhere_.Path("keys.copy"),
                         .wait_ms = 1,
                         .log_line = [](LogLevel /*level*/, const std::string& /*line*/) {},
                         .on_change = nullptr,
                         .on_late_account = nullptr,
                         .request_reservation = nullptr},
        MasterKey::FromHex(std::string(64, 'a')).value(), std::move(source), clock_);
  }
  void BackUp() {
    service_.reset();
    std::filesystem::copy(directory_.path(), elsewhere_.Path("backup"));
    Open();
    clock_.AdvanceNs(kNsPerSecond);
  }
  // The gateway has seen everything before the store is lost.
  void LoseStore(bool has_backup = true) {
    Connect();
    service_.reset();
    std::filesystem::remove_all(directory_.path());
    std::filesystem::create_directory(directory_.path());
    if (has_backup) {
      std::filesystem::copy(elsewhere_.Path("backup"), directory_.path());
    }
    Open();
  }
  std::string NewKey(const std::string& user, std::uint32_t permissions = kTrades) {
    return keys().Create(caller_, user, {.permissions = permissions}, "", "").value().key.api_key;
  }
  std::uint64_t NewUser(const std::string& name) {
    return users().Create(caller_, name, kPassword, false).value().accounts.at(0).id;
  }

  TemporaryDirectory elsewhere_;
  std::unique_ptr<KeyFeed> gateway_;
};

TEST_F(StoreRepairTest, AnEmptyStoreTakesOverKeysAndContinuesTheIds) {
  const std::string key = NewKey("alice");
  LoseStore(false);
  EXPECT_EQ(Connect().Find(key)->account, AccountId(10'001));
  EXPECT_NE(gateway_->GetSummary().gone_back_ns, 0);
  EXPECT_EQ(NewUser("stranger"), 10'002U);
  EXPECT_THAT(Log(), testing::HasSubstr("STORE_WENT_BACK"));
  ASSERT_TRUE(keys().Revoke(caller_, "", key));
  EXPECT_EQ(Connect().Find(key), nullptr);
}

TEST_F(StoreRepairTest, WhoeverRegistersBeforeTheRepairLosesTheIdAgain) {
  BackUp();
  const std::uint64_t account = NewUser("bob");
  const std::string bobs = NewKey("bob");
  LoseStore();
  ASSERT_EQ(NewUser("stranger"), account);
  const std::string strangers = NewKey("stranger");
  const Tokens tokens = LogIn("stranger");
  EXPECT_FALSE(gateway_->keys().FindBearer(tokens.access_token, clock_.WallNs()));

  const KeyStore& known = Connect();
  EXPECT_EQ(known.Find(bobs)->account, AccountId(account));
  EXPECT_EQ(known.Find(strangers), nullptr);
  EXPECT_FALSE(known.FindBearer(tokens.access_token, clock_.WallNs()));
  EXPECT_EQ(users().Find("stranger")->accounts.at(0).id, account + 1);
  EXPECT_TRUE(known.FindBearer(LogIn("stranger").access_token, clock_.WallNs()));
}

TEST_F(StoreRepairTest, ARestoreBringsBackNoRight) {
  ASSERT_TRUE(users().Create(caller_, "olga", kPassword, true));
  NewUser("dora");
  const std::string revoked = NewKey("alice");
  const std::string narrowed = NewKey("alice");
  const std::string dismissed = NewKey("olga", kPermissionAdmin);
  const std::string disabled = NewKey("dora");
  const Tokens ended = LogIn();
  BackUp();
  ASSERT_TRUE(keys().Revoke(caller_, "alice", revoked));
  ASSERT_TRUE(keys().Change(caller_, "alice", narrowed, {.permissions = kPermissionRead}, ""));
  ASSERT_TRUE(users().SetRoles(caller_, "olga", 0));
  ASSERT_TRUE(users().SetDisabled(caller_, "dora", true));
  ASSERT_TRUE(users().ResetPassword(caller_, "alice", "a thief knew the old one", false));
  LoseStore();

  const KeyStore& known = Connect();
  for (const std::string& key : {revoked, dismissed, disabled}) {
    EXPECT_EQ(known.Find(key), nullptr);
  }
  EXPECT_EQ(known.Find(narrowed)->permissions, kPermissionRead);
  EXPECT_GT(known.WithdrawalsHeldUntilNs(AccountId(10'001)), clock_.WallNs());
  EXPECT_FALSE(keys().Create(caller_, "olga", {.permissions = kPermissionAdmin}, "", ""));
  EXPECT_FALSE(users().Refresh(caller_, ended.refresh_token));
  EXPECT_FALSE(users().LogIn(caller_, "dora", kPassword, ""));
  EXPECT_EQ(Code(users().LogIn(caller_, "alice", kPassword, "")), -9103);
  ASSERT_TRUE(users().SetDisabled(caller_, "dora", false));
  EXPECT_NE(Connect().Find(disabled), nullptr);
}

// One request reaches the old site, and all others the new one.
class StrayingSource final : public KeySource {
 public:
  StrayingSource(FeedService& new_site, FeedService& old_site, int stray, std::promise<void>& done)
      : new_site_(new_site), old_site_(old_site), stray_(stray), done_(done) {}

  Result<std::vector<std::byte>> Fetch(const FeedPosition& known, std::int64_t wait_ms) override {
    return Next().Fetch(known, wait_ms);
  }
  Result<ReportResponse> Report(const GatewayReport& report) override {
    return Next().Report(DecodeReport(EncodeReport(report)).value());
  }

 private:
  static constexpr int kRequestsOfTwoRepairs = 20;

  KeySource& Next() {
    if (++count_ == kRequestsOfTwoRepairs) {
      done_.set_value();
    }
    return count_ == stray_ ? old_site_ : new_site_;
  }

  LocalKeySource new_site_;
  LocalKeySource old_site_;
  const int stray_;
  std::promise<void>& done_;
  int count_ = 0;
};

class TwoSitesTest : public StoreRepairTest, public testing::WithParamInterface<int> {};

TEST_P(TwoSitesTest, ARevocationOutlastsARequestThatReachesTheOldSite) {
  std::vector<std::string> revoked(GatewayReport::kMaxItems + 1);  // for two reports
  std::ranges::generate(revoked, [this] { return NewKey("alice"); });
  BackUp();
  for (const std::string& key : revoked) {
    ASSERT_TRUE(keys().Revoke(caller_, "alice", key));
  }
  service_.reset();
  std::filesystem::copy(directory_.path(), elsewhere_.Path("old"));
  const auto old_site =
      AuthService::Open({.directory = elsewhere_.Path("old")}, settings_, clock_).value();
  Open();
  LoseStore();

  std::promise<void> done;
  Start(std::make_unique<StrayingSource>(service_->feed(), old_site->feed(), GetParam(), done));
  done.get_future().wait();
  gateway_.reset();
  const KeyStore& known = Connect();
  EXPECT_EQ(std::ranges::count_if(revoked, [&](const auto& key) { return !!known.Find(key); }), 0);
  EXPECT_THAT(Log(), testing::HasSubstr("REVOKE_KEY"));
}

// This repair takes eight requests.
INSTANTIATE_TEST_SUITE_P(Request, TwoSitesTest, testing::Range(1, 9));

TEST_F(StoreRepairTest, NoKeyOfARevivedSessionOrPasswordOutlastsTheRepair) {
  NewUser("bob");
  caller_.login_ms = clock_.WallNs() / kNsPerMs;
  const std::string earlier = NewKey("alice");
  BackUp();
  ASSERT_TRUE(users().ResetPassword(caller_, "bob", "a thief knew the old one", false));
  LoseStore();
  const std::string by_old_session = NewKey("alice");
  caller_.login_ms = clock_.WallNs() / kNsPerMs;
  const std::string by_new_session = NewKey("alice");
  const std::string by_old_password = NewKey("bob");
  caller_.login_ms = 0;
  const std::string by_operator = NewKey("bob");

  const KeyStore& known = Connect();
  EXPECT_EQ(known.Find(by_old_session), nullptr);
  EXPECT_EQ(known.Find(by_old_password), nullptr);
  for (const std::string& key : {earlier, by_new_session, by_operator}) {
    EXPECT_NE(known.Find(key), nullptr);
  }
}

TEST_F(StoreRepairTest, AReplacedPasswordStaysInvalidEvenIfAThiefChangesItFirst) {
  const auto change_password = [this](const std::string& name, std::string_view password) {
    const LoggedIn who = users().Authenticate(LogIn(name).access_token).value();
    ASSERT_TRUE(users().ChangePassword(caller_, who, kPassword, password, ""));
  };
  NewUser("bob");
  NewUser("dora");
  NewUser("erik");
  change_password("erik", "changed before the backup");
  BackUp();
  change_password("alice", "a thief knew the old one");
  change_password("bob", "a thief knew the old one");
  LoseStore();
  change_password("bob", "chosen by the thief");
  change_password("dora", "changed after the restore");

  Connect();
  EXPECT_EQ(Code(users().LogIn(caller_, "alice", kPassword, "")), -9103);
  EXPECT_EQ(Code(users().LogIn(caller_, "bob", "chosen by the thief", "")), -9103);
  EXPECT_TRUE(users().LogIn(caller_, "dora", "changed after the restore", ""));
  EXPECT_TRUE(users().LogIn(caller_, "erik", "changed before the backup", ""));
  ASSERT_TRUE(users().ResetPassword(caller_, "alice", "set by an operator", false));
  Connect();
  EXPECT_TRUE(users().LogIn(caller_, "alice", "set by an operator", ""));
}

TEST_F(StoreRepairTest, ARestoreGivesAnOperatorNoLoginWithoutItsHold) {
  constexpr char kOperatorsPassword[] = "chosen by the operator";
  settings_.separates_duties = true;
  Open();
  const auto reset = [this](const std::string& name) {
    const CustomerReset by_olga{.user = name, .operator_name = "olga", .begins_hold = true};
    return ResetCustomer(service_->vault(), caller_, by_olga).value().code;
  };
  const auto redeem = [&](const std::string& name, const std::string& code) {
    return Code(users().RedeemPasswordCode(caller_, name, code, kOperatorsPassword));
  };
  NewUser("bob");
  NewUser("dora");
  ASSERT_EQ(redeem("alice", reset("alice")), 0);
  const std::string kept = reset("bob");
  BackUp();
  ASSERT_EQ(redeem("dora", reset("dora")), 0);
  LoseStore();

  Connect();
  EXPECT_EQ(Code(users().LogIn(caller_, "dora", kOperatorsPassword, "")), -9103);
  ASSERT_EQ(redeem("bob", kept), 0);
  for (const std::string name : {"alice", "bob"}) {
    const Tokens held = users().LogIn(caller_, name, kOperatorsPassword, "").value();
    EXPECT_EQ(service_->tokens().Verify(held.access_token).value().value().permissions,
              HeldPermissionsOf(kDefaultPermissions));
    EXPECT_FALSE(
        LiftResetHold(service_->vault(), caller_, {.user = name, .operator_name = "olga"}));
  }
}

TEST_F(StoreRepairTest, AOneTimeCodeThatWasUsedOrReplacedStaysInvalid) {
  const auto reset = [this](const std::string& name) {
    return ResetCustomer(service_->vault(), caller_, {.user = name}).value().code;
  };
  NewUser("bob");
  NewUser("dora");
  const std::string used = reset("alice");
  const std::string replaced = reset("bob");
  const std::string waiting = reset("dora");
  BackUp();
  ASSERT_TRUE(users().RedeemPasswordCode(caller_, "alice", used, kPassword));
  reset("bob");
  LoseStore();
  ASSERT_TRUE(users().RedeemPasswordCode(caller_, "alice", used, "chosen by the thief"));

  Connect();
  EXPECT_EQ(Code(users().LogIn(caller_, "alice", "chosen by the thief", "")), -9103);
  EXPECT_EQ(Code(users().RedeemPasswordCode(caller_, "bob", replaced, kPassword)), -9118);
  EXPECT_TRUE(users().RedeemPasswordCode(caller_, "dora", waiting, kPassword));
}

TEST_F(StoreRepairTest, APasswordAloneDoesNotLogInAfterItsAuthenticatorIsLost) {
  BackUp();
  const LoggedIn who = users().Authenticate(LogIn().access_token).value();
  const std::string secret = users().OfferTotp(caller_, who, kPassword).value();
  ASSERT_TRUE(users().ConfirmTotp(caller_, who, CodeOf(secret)));
  LoseStore();
  Connect();
  EXPECT_EQ(Code(users().LogIn(caller_, "alice", kPassword, "")), -9103);
}

TEST_F(StoreRepairTest, ASubAccountAndItsKeyReturnToTheirUser) {
  BackUp();
  const std::uint64_t sub = users().AddAccount(caller_, "alice", "bots").value().id;
  const std::string key = keys().Create(caller_, "alice", {.account = sub}, "", "")->key.api_key;
  LoseStore();
  EXPECT_EQ(Connect().MainAccountOf(AccountId(sub)), AccountId(10'001));
  EXPECT_EQ(users().Find("alice")->accounts.back().id, sub);
  EXPECT_EQ(keys().List("alice")->at(0).api_key, key);
}

TEST_F(StoreRepairTest, AnOperatorAttachesAnAccountOnce) {
  BackUp();
  const std::uint64_t lost = NewUser("bob");
  const std::string key = NewKey("bob");
  LoseStore();
  Connect();
  const std::uint64_t main_account = NewUser("bob");
  EXPECT_EQ(Code(users().AttachAccount(caller_, "nobody", lost)), -9109);
  EXPECT_EQ(Code(users().AttachAccount(caller_, "bob", 10'001)), -9111);
  ASSERT_TRUE(users().AttachAccount(caller_, "bob", lost));
  EXPECT_EQ(Code(users().AttachAccount(caller_, "alice", lost)), -9111);
  EXPECT_THAT(Log(), testing::HasSubstr("ATTACH_ACCOUNT"));
  EXPECT_EQ(keys().List("bob")->at(0).api_key, key);
  const auto tokens = users().LogIn(caller_, "bob", kPassword, "", {.account = lost});
  const KeyStore& known = Connect();
  EXPECT_EQ(known.MainAccountOf(AccountId(lost)), AccountId(main_account));
  EXPECT_TRUE(known.FindBearer(tokens.value().access_token, clock_.WallNs()));
}

TEST_F(StoreRepairTest, AReservedIdIsSkippedEvenAfterARestore) {
  BackUp();
  EXPECT_FALSE(Connect().Reserve(AccountId(10'003)));
  ASSERT_TRUE(service_->feed().Take({.accounts = {10'001, 10'003}}));
  LoseStore();
  EXPECT_TRUE(Connect().Reserve(AccountId(10'003)));
  EXPECT_EQ(NewUser("bob"), 10'002U);
  EXPECT_EQ(users().AddAccount(caller_, "bob", "bots").value().id, 10'004U);
  const Tokens tokens = LogIn();
  EXPECT_TRUE(Connect().FindBearer(tokens.access_token, clock_.WallNs()));
}

TEST_F(StoreRepairTest, MoreChangesThanFitOneReportAllArrive) {
  std::vector<std::string> all(2 * GatewayReport::kMaxItems);
  for (std::string& key : all) {
    key = NewKey("alice");
  }
  LoseStore(false);
  Connect();
  for (const std::string& key : all) {
    EXPECT_FALSE(keys().Find(key).value().is_revoked);
  }
}

}  // namespace
}  // namespace lockstep
