// One leader after another is killed and restarted under load.

#include <gtest/gtest.h>

#include <cstdlib>
#include <string>

#include "testing/three_nodes/cluster_fixture.h"

namespace lockstep::testing_system {
namespace {

using ClusterKillsTest = ClusterTest;

TEST_F(ClusterKillsTest, LeaderKilledAgainAndAgain) {
  StartTraders();
  const char* const set = std::getenv("LOCKSTEP_CLUSTER_ROUNDS");
  const int rounds = set != nullptr ? std::stoi(set) : 2;
  for (int round = 0; round < rounds; ++round) {
    SCOPED_TRACE("round " + std::to_string(round));
    KillAndRestartLeader();
    ASSERT_FALSE(HasFatalFailure());
  }
  StopAndCompare();
}

}  // namespace
}  // namespace lockstep::testing_system
