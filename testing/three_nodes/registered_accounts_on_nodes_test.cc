// A cluster runs on rules 0 until all its members are up. Those rules need a row for every account.
#include <gtest/gtest.h>

#include <string>

#include "protocol/rules.h"
#include "testing/support/auth_user.h"
#include "testing/support/coordinators.h"
#include "testing/three_nodes/auth_fixture.h"

namespace lockstep::testing_system {
namespace {

class AccountRowsTest : public AuthClusterTest {
 protected:
  static constexpr double kDevRows = 4;

  void SetUp() override {}

  void StartTwoMembers(const std::string& more_settings) {
    ASSERT_NO_FATAL_FAILURE(MakeClusterWithAuth(
        {.more_settings = more_settings, .command = {"node", "--dev", "--found"}}));
    ASSERT_TRUE(cluster().Start(0).ok());
    ASSERT_TRUE(cluster().Start(1).ok());
    AwaitRows(kDevRows);
    ReadKeys();
  }
  void StartLastMember() {
    ASSERT_TRUE(cluster().Start(2).ok());
    for (int member = 0; member < kNodes; ++member) {
      ASSERT_TRUE(Await([&] { return MetricOf(member, "lockstep_rules") == kNewestRules; }));
    }
  }
  // Returns the account once the first two members know of it.
  std::string RegisterUser(const std::string& name) {
    AuthUser user(auth_address());
    const std::string account = user.RegisterAndLogIn(name);
    user.CreateKey();
    ++users_;
    for (const int member : {0, 1}) {
      EXPECT_TRUE(Await([&] { return MetricOf(member, "lockstep_key_feed_keys") == users_; }));
    }
    return account;
  }
  void AwaitRows(double rows) const {
    const auto used = [this] {
      return MetricOf(0, R"(lockstep_engine_pool_used{pool="accounts"})").value_or(0);
    };
    EXPECT_TRUE(Await([&] { return used() >= rows; })) << cluster().Tail();
    EXPECT_EQ(used(), rows);
  }

 private:
  double users_ = 0;
};

TEST_F(AccountRowsTest, EveryAccountGetsARowOnlyUnderOlderRules) {
  ASSERT_NO_FATAL_FAILURE(StartTwoMembers(""));
  const std::string early = RegisterUser("alice");
  AwaitRows(kDevRows + 1);
  ASSERT_NO_FATAL_FAILURE(Fund(early));

  ASSERT_NO_FATAL_FAILURE(StartLastMember());
  RegisterUser("bob");
  ASSERT_NO_FATAL_FAILURE(Fund(RegisterUser("carol")));
  AwaitRows(kDevRows + 2);
  ExpectEqualDigests();
}

TEST_F(AccountRowsTest, AClusterThatJoinsOthersOpensNoRows) {
  Coordinators coordinators(directory(), directory() + "/operators");
  ASSERT_NO_FATAL_FAILURE(coordinators.Start());
  ASSERT_NO_FATAL_FAILURE(
      StartTwoMembers("[coordinator]\nservice = \"" + coordinators.address() + "\"\n"));
  const std::string alice = RegisterUser("alice");
  RegisterUser("bob");

  ASSERT_NO_FATAL_FAILURE(StartLastMember());
  ASSERT_NO_FATAL_FAILURE(Fund(alice));
  AwaitRows(kDevRows + 1);
  ExpectEqualDigests();
}

}  // namespace
}  // namespace lockstep::testing_system
