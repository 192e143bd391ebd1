// Tests who may fill how much of a store in the log.
#include <gtest/gtest.h>

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "base/strong_id.h"
#include "base/time_units.h"
#include "services/auth/key_service.h"
#include "services/auth/service_fixture_for_test.h"
#include "services/auth/token_service.h"
#include "services/auth/vault.h"
#include "services/store/record_node_for_test.h"
#include "services/store/record_store.h"

namespace lockstep {
namespace {

constexpr int kNoRoom = -9111;

class StoreRoomTest : public ServiceTest {
 protected:
  // Returns the main account.
  std::uint64_t Join(const std::string& name) {
    return users_.Create(caller_, name, kPassword, false).value().accounts.at(0).id;
  }
  int ReplaceKey(const std::string& user) {
    const auto created = keys_.Create(caller_, user, {}, "", "");
    EXPECT_TRUE(!created || keys_.Revoke(caller_, user, created->key.api_key));
    return Code(created);
  }
  int LogInAs(const std::string& user) {
    clock_.AdvanceNs(kNsPerMinute);
    return Code(users_.LogIn(caller_, user, kPassword, ""));
  }
  // Creates and enlarges keys until one is refused.
  void Hoard(const std::string& user) {
    const KeyAttributes large{
        .addresses = std::vector<std::string>(KeyService::kMaxAddresses,
                                              "2001:db8:ffff:ffff:ffff:ffff:ffff:ff00/127")};
    for (auto key = keys_.Create(caller_, user, {}, "", "");
         key && keys_.Change(caller_, user, key->key.api_key, large, "");) {
      key = keys_.Create(caller_, user, {}, "", "");
    }
  }

  RecordNode node_{1};
  std::unique_ptr<RecordStore> store_ = node_.Open();
  Vault vault_{*store_, RecordNode::Secret(), {}, clock_};
  TokenService tokens_{vault_, clock_};
  UserService users_{vault_, tokens_, clock_, settings_};
  KeyService keys_{vault_, users_, clock_};
};

TEST_F(StoreRoomTest, RevokedKeysOfOneUserLeaveRoomForOtherUsers) {
  node_.Fund(Join("mallory"));
  int count = 0;
  while (ReplaceKey("mallory") == 0) {
    ++count;
  }
  EXPECT_GT(count, 200) << "the share does not count in a store with much room";
  Join("bob");
  EXPECT_EQ(ReplaceKey("bob"), 0);
  clock_.AdvanceNs(kNsPerDay);
  EXPECT_EQ(ReplaceKey("mallory"), 0);
  EXPECT_EQ(ReplaceKey("mallory"), kNoRoom);
}

TEST_F(StoreRoomTest, TheKeysOfUsersWithoutFundsLeaveRoomForNewUsers) {
  for (const char* const name : {"eve", "mallory", "trudy"}) {
    Join(name);
    Hoard(name);
  }
  EXPECT_EQ(Code(users_.AddAccount(caller_, "trudy", "more")), kNoRoom);
  Join("bob");
  EXPECT_EQ(LogInAs("bob"), 0);
  EXPECT_EQ(ReplaceKey("bob"), 0);
}

TEST_F(StoreRoomTest, UsersWithoutFundsCannotUseTheRoomOfCustomersAndOperators) {
  Join("alice");
  node_.Fund(users_.AddAccount(caller_, "alice", "desk").value().id);
  ASSERT_TRUE(users_.Create(caller_, "olga", kPassword, true));
  const std::uint64_t late = Join("late");
  int hoarders = 0;
  for (; users_.Create(caller_, "user" + std::to_string(hoarders), kPassword, false); ++hoarders) {
    Hoard("user" + std::to_string(hoarders));
  }
  for (int i = 0; i < hoarders; ++i) {
    Hoard("user" + std::to_string(i));
    for (int logins = 0; LogInAs("user" + std::to_string(i)) == 0; ++logins) {
      ASSERT_LT(logins, 20);
    }
  }
  for (const char* const name : {"alice", "olga"}) {
    EXPECT_EQ(LogInAs(name), 0);
    EXPECT_EQ(ReplaceKey(name), 0);
  }
  EXPECT_EQ(LogInAs("late"), kNoRoom);
  node_.Fund(late);
  EXPECT_EQ(LogInAs("late"), 0);
  node_.TakeFundsOf(late);
  ASSERT_FALSE(node_.engine.IsFunded(AccountId(late)));
  EXPECT_EQ(LogInAs("late"), 0) << "the funds may be on another cluster";
}

}  // namespace
}  // namespace lockstep
