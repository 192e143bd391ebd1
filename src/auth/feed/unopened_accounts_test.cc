#include "auth/feed/unopened_accounts.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <vector>

#include "base/clock.h"

namespace lockstep {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;
using ::testing::UnorderedElementsAre;

constexpr std::int64_t kHourNs = 3'600'000'000'000;

class UnopenedAccountsTest : public ::testing::Test {
 protected:
  void Wait(MarketLeader leader, std::int64_t ns) {
    clock_.AdvanceNs(ns);
    EXPECT_THAT(Step(leader), IsEmpty());
  }
  std::vector<std::uint64_t> Step(MarketLeader leader, std::size_t capacity = 100) {
    std::vector<std::uint64_t> opened;
    accounts_.Step(leader, [&](AccountId account) {
      if (opened.size() == capacity) {
        return false;
      }
      opened.push_back(account.value());
      return true;
    });
    return opened;
  }

  SimulatedClock clock_{1};
  UnopenedAccounts accounts_{clock_};
};

TEST_F(UnopenedAccountsTest, TheLeaderOpensEachOnce) {
  accounts_.Add(AccountId(7));
  accounts_.Add(AccountId(8));
  EXPECT_THAT(Step(MarketLeader::kThisNode, 1), ElementsAre(8)) << "the ring is full after one";
  EXPECT_THAT(Step(MarketLeader::kThisNode), ElementsAre(7));
  EXPECT_THAT(Step(MarketLeader::kThisNode), IsEmpty());
}

TEST_F(UnopenedAccountsTest, AccountsRemainUntilTheLeaderHasOpenedAll) {
  accounts_.Add(AccountId(7));
  accounts_.Add(AccountId(8));
  EXPECT_TRUE(accounts_.AnyLeft());
  EXPECT_THAT(Step(MarketLeader::kThisNode, 1), ElementsAre(8));
  EXPECT_TRUE(accounts_.AnyLeft());
  EXPECT_THAT(Step(MarketLeader::kThisNode), ElementsAre(7));
  EXPECT_FALSE(accounts_.AnyLeft());
  accounts_.Add(AccountId(9));
  Wait(MarketLeader::kAnotherNode, 1'000);
  EXPECT_FALSE(accounts_.AnyLeft()) << "not for this node";
}

TEST_F(UnopenedAccountsTest, ANewLeaderOpensAccountsThatTheOldOneMayHaveMissed) {
  clock_.AdvanceNs(kHourNs);
  accounts_.Add(AccountId(7));
  Wait(MarketLeader::kAnotherNode, 60'000'000'000);
  EXPECT_THAT(Step(MarketLeader::kThisNode), ElementsAre(7));
}

TEST_F(UnopenedAccountsTest, AccountsAreDroppedAfterEnoughTimeUnderAnotherLeader) {
  accounts_.Add(AccountId(7));
  Wait(MarketLeader::kAnotherNode, UnopenedAccounts::kOtherLeaderTimeNs + 1);
  EXPECT_THAT(Step(MarketLeader::kThisNode), IsEmpty());
}

TEST_F(UnopenedAccountsTest, NothingIsOpenedOnceRetired) {
  accounts_.Add(AccountId(7));
  accounts_.Retire();
  accounts_.Add(AccountId(8));
  EXPECT_FALSE(accounts_.AnyLeft());
  EXPECT_THAT(Step(MarketLeader::kThisNode), IsEmpty());
}

TEST_F(UnopenedAccountsTest, TimeWithoutALeaderDoesNotCount) {
  accounts_.Add(AccountId(7));
  Wait(MarketLeader::kNone, kHourNs);
  accounts_.Add(AccountId(8));
  Wait(MarketLeader::kAnotherNode, 1'000);
  EXPECT_THAT(Step(MarketLeader::kThisNode), UnorderedElementsAre(7, 8));
}

}  // namespace
}  // namespace lockstep
