// A new cluster activates the newest rules automatically, even if its first leader dies early.

#include <gtest/gtest.h>

#include <cstdint>

#include "protocol/rules.h"
#include "testing/three_nodes/operations_fixture.h"

namespace lockstep::testing_system {
namespace {

class NewClusterTest : public OperationsTest {
 protected:
  void SetUp() override { MakeCluster({.command = {"node", "--dev", "--found"}}); }

  [[nodiscard]] bool HasMarket(int member) const {
    return MetricOf(member, R"(lockstep_engine_pool_used{pool="symbols"})").value_or(0) > 0;
  }
  [[nodiscard]] std::uint32_t RulesOf(int member) const {
    const auto status = StatusOf(member);
    return status ? status->rules : 0;
  }
};

// The first leader cannot activate any rules, because one member is still missing. The next leader
// finds a market that it did not create.
TEST_F(NewClusterTest, ReachesTheNewestRulesWithoutItsFirstLeader) {
  ASSERT_TRUE(cluster().Start(0).ok());
  ASSERT_TRUE(cluster().Start(1).ok());
  const int first = AwaitLeader();
  const int second = 1 - first;
  ASSERT_TRUE(Await([&] { return HasMarket(first) && HasMarket(second); })) << cluster().Tail();
  EXPECT_EQ(RulesOf(first), 0U) << "a member that has not responded may run an older version";

  cluster().Kill(first);
  ASSERT_TRUE(cluster().Start(first).ok());
  AwaitLeader();
  LetLead(second);
  ASSERT_TRUE(cluster().Start(2).ok());
  ASSERT_TRUE(Await([&] {
    return RulesOf(0) == kNewestRules && RulesOf(1) == kNewestRules && RulesOf(2) == kNewestRules;
  })) << cluster().Tail();
  ExpectEqualDigests();
}

}  // namespace
}  // namespace lockstep::testing_system
