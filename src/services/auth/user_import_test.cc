// Tests imports and resets, and the one-time codes of both.
#include "services/auth/user_import.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "base/time_units.h"
#include "services/auth/account_owners.h"
#include "services/auth/credentials/password_code.h"
#include "services/auth/customer_reset.h"
#include "services/auth/service_fixture_for_test.h"

namespace lockstep {
namespace {

class UserImportTest : public ServiceTest {
 protected:
  static constexpr char kOneTimeCode[] = "ABCD-EFGH-IJKL-MNO2";
  static constexpr std::int64_t kDayMs = kNsPerDay / kNsPerMs;

  std::vector<ListedUser> Import(const std::vector<std::string>& names, bool renews_codes = false) {
    std::vector<UserToImport> users;
    users.reserve(names.size());
    for (const std::string& name : names) {
      users.push_back({name, HashOfPasswordCode(name, kOneTimeCode)});
    }
    return ImportUsers(service_->vault(), caller_, {"old", kDayMs, renews_codes}, users).value();
  }
  int Redeem(const std::string& name, const std::string& code = kOneTimeCode) {
    return Code(users().RedeemPasswordCode(caller_, name, code, kPassword));
  }
};

TEST_F(UserImportTest, SkipsReservedIdsAndOtherPeoplesNamesAndHashesNoPassword) {
  Register("user50");
  ASSERT_TRUE(service_->vault().Transact([](Vault::Transaction& transaction) {
    return AuthResult<bool>(ReserveAccount(transaction, 10'010));
  }));
  std::vector<std::string> names(120);
  for (std::size_t i = 0; i < names.size(); ++i) {
    names[i] = "user" + std::to_string(i);
  }
  const std::uint64_t hashes = users().hasher().runs();
  const std::vector<ListedUser> first = Import(names);
  const std::vector<ListedUser> again = Import(names, true);
  EXPECT_EQ(users().hasher().runs(), hashes);
  for (std::size_t i = 0; i < names.size(); ++i) {
    EXPECT_NE(first.at(i).account, 10'010U);
    EXPECT_EQ(again.at(i).account, first[i].account);
    EXPECT_EQ(FindOwner(service_->vault(), first[i].account), names[i]);
    EXPECT_EQ(first[i].import_name, i == 50 ? "" : "old");
  }
  EXPECT_EQ(Redeem("user50"), -9118);
}

TEST_F(UserImportTest, ACodeWorksOnceAndUntilItExpires) {
  Import({"ann", "ben"});
  EXPECT_EQ(Redeem("Ann", "abcd efgh 1jkl mn02"), 0);
  EXPECT_EQ(users().Find("ann")->held_until_ms, 0);
  Import({"ann"}, true);
  EXPECT_EQ(Redeem("ann"), -9118);
  EXPECT_EQ(LogIn("ann").user, "ann");
  clock_.AdvanceNs(kNsPerDay);
  EXPECT_EQ(Redeem("ben"), -9118);
  EXPECT_FALSE(Log().contains(HashOfPasswordCode("ann", kOneTimeCode)));
}

TEST_F(UserImportTest, GuessesAreLimited) {
  Import({"ann"});
  for (std::uint64_t guess = 0; guess < settings_.attempts.by_name_per_minute; ++guess) {
    EXPECT_EQ(Redeem("ann", "AAAA-AAAA-AAAA-AAAA"), -9118);
  }
  EXPECT_EQ(Redeem("ann"), -9107);
}

TEST_F(UserImportTest, AResetHoldsWithdrawalsFromTheUseOfItsCode) {
  Import({"ann"});
  const ResetOutcome reset = ResetCustomer(service_->vault(), caller_, {.user = "ann"}).value();
  EXPECT_EQ(reset.held_until_ms, clock_.WallNs() / kNsPerMs + kDayMs);
  Import({"ann"}, true);
  EXPECT_EQ(Redeem("ann"), -9118);
  clock_.AdvanceNs(23 * kNsPerHour);
  EXPECT_EQ(Redeem("ann", reset.code), 0);
  EXPECT_EQ(users().Find("ann")->held_until_ms, clock_.WallNs() / kNsPerMs + kDayMs);
}

TEST_F(UserImportTest, APasswordResetRevokesTheKeys) {
  caller_.is_trusted = true;
  Register("ann");
  ASSERT_TRUE(keys().Create(caller_, "ann", {.permissions = kPermissionTrade}, "", ""));
  ASSERT_TRUE(ResetCustomer(service_->vault(), caller_, {.user = "ann"}));
  EXPECT_TRUE(users().Find("ann")->keys.empty());
}

TEST_F(UserImportTest, APasswordFromACodeGetsNoRole) {
  Import({"ann"});
  ASSERT_EQ(Redeem("ann"), 0);
  EXPECT_EQ(Code(users().SetRoles(caller_, "ann", kPermissionFinance)), -9108);
  ASSERT_TRUE(users().ResetPassword(caller_, "ann", kPassword, true, 0));
  EXPECT_TRUE(users().SetRoles(caller_, "ann", kPermissionFinance));
}

TEST_F(UserImportTest, NoCodeOpensAUserWithARoleOrAPriceFeed) {
  caller_.is_trusted = true;
  Import({"ann", "feeder"});
  ASSERT_TRUE(users().SetRoles(caller_, "ann", kPermissionFinance));
  ASSERT_TRUE(keys().Create(caller_, "feeder", {.permissions = kPermissionFeed}, "", ""));
  EXPECT_EQ(Redeem("ann"), -9108);
  for (const char* name : {"ann", "feeder"}) {
    EXPECT_EQ(Code(ResetCustomer(service_->vault(), caller_, {.user = name})), -9108);
  }
  EXPECT_EQ(Redeem("feeder"), -9108);
}

}  // namespace
}  // namespace lockstep
