// A node whose clock is wrong.

#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "testing/support/directories.h"
#include "testing/three_nodes/operations_fixture.h"

namespace lockstep::testing_system {
namespace {

class ClusterClockTest : public OperationsTest {};

TEST_F(ClusterClockTest, NodeWithSecondsOfSkewDoesNotLead) {
  constexpr double kAhead = 3;
  const int leader = AwaitLeader();
  // This node is the first candidate when the leader steps down.
  const int member = (leader + 1) % kNodes;
  ASSERT_TRUE(cluster().Terminate(member));
  cluster().SetExecutable(member, testing_support::BuildDirectory() + "/lockstep_early");
  ASSERT_TRUE(cluster().Start(member).ok());
  ASSERT_TRUE(cluster().AwaitReady(member).ok()) << cluster().Tail();
  AwaitLine("ahead of the majority's: it may not be the leader");
  // The offset resets to 0 whenever another node has not responded promptly for a second.
  double offset = 0;
  EXPECT_TRUE(Await([&] {
    offset = MetricOf(member, "lockstep_clock_offset_seconds").value_or(0);
    return offset != 0;
  }));
  EXPECT_NEAR(offset, kAhead, 0.5);
  ASSERT_TRUE(cluster().AwaitAgreement().ok()) << cluster().Tail();
  StartTraders();
  // Make the leaders step down until this node is elected; it then steps down too.
  ASSERT_TRUE(Await([&] {
    const auto lines = cluster().Lines();
    if (std::ranges::any_of(lines, [](const NodeLine& line) {
          return line.text.contains("it is stepping down");
        })) {
      return true;
    }
    if (const auto leads = cluster().Leader(); leads && *leads != member) {
      Cluster("step-down", *leads);
    }
    return false;
  })) << cluster().Tail();
  AwaitLine("ahead of the majority's: it is stepping down");
  AwaitLeader(member);
  AwaitAcknowledged(100);
  ASSERT_TRUE(cluster().Terminate(member));
  cluster().SetExecutable(member, testing_support::BuildDirectory() + "/lockstep");
  ASSERT_TRUE(cluster().Start(member).ok());
  AwaitCaughtUp(member);
  StopAndCompare();
}

}  // namespace
}  // namespace lockstep::testing_system
