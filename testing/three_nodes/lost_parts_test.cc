// A node loses its log or history but keeps the rest of its data.

#include <gtest/gtest.h>

#include <filesystem>
#include <string>

#include "testing/three_nodes/operations_fixture.h"

namespace lockstep::testing_system {
namespace {

class LostPartsTest : public OperationsTest {
 protected:
  // The node must be stopped.
  void Lose(int member, const std::string& part) {
    ASSERT_GT(std::filesystem::remove_all(cluster().data_directory(member) + "/" + part), 0U);
  }
  void LoseAndRecover(int member, const std::string& part) {
    cluster().Kill(member);
    Lose(member, part);
    ASSERT_TRUE(cluster().Start(member).ok());
    AwaitLine("heal: " + cluster().data_directory(member) + "/" + part + " is missing");
    ASSERT_TRUE(cluster().AwaitReady(member).ok()) << cluster().Tail();
    ASSERT_TRUE(cluster().AwaitAgreement().ok());
  }
};

TEST_F(LostPartsTest, AreCopiedFromTheOtherNodes) {
  StartTraders();
  AwaitAcknowledged(100);
  const int follower = Follower(AwaitLeader());
  LoseAndRecover(follower, "archive");
  LoseAndRecover(follower, "history");
  AwaitAcknowledged(100);
  StopAndCompare();
}

TEST_F(LostPartsTest, LossOnAllNodesDoesNotStartAnEmptyMarket) {
  AwaitLeader();
  for (int member = 0; member < kNodes; ++member) {
    cluster().Kill(member);
    Lose(member, "archive");
  }
  for (int member = 0; member < kNodes; ++member) {
    ASSERT_TRUE(cluster().Start(member).ok());
  }
  AwaitLine("heal: the majority still needs this node's data: no other node is the leader");
  for (int member = 0; member < kNodes; ++member) {
    EXPECT_TRUE(std::filesystem::exists(cluster().data_directory(member) + "/history"));
    EXPECT_FALSE(std::filesystem::exists(cluster().data_directory(member) + "/archive"));
  }
}

}  // namespace
}  // namespace lockstep::testing_system
