// A lost machine is replaced by a machine with another address.

#include <gtest/gtest.h>

#include <filesystem>

#include "testing/three_nodes/operations_fixture.h"

namespace lockstep::testing_system {
namespace {

class ClusterReplaceTest : public OperationsTest {};

TEST_F(ClusterReplaceTest, MachineWithANewAddressReplacesALostOne) {
  StartTraders();
  const int leader = AwaitLeader();
  const int lost = Follower(leader);
  cluster().Kill(lost);
  std::filesystem::remove_all(cluster().data_directory(lost));
  ASSERT_TRUE(cluster().Move(lost).ok());
  const Finished reseeded =
      RunCluster("reseed --config " + cluster().settings_path(lost), Follower(leader, 2));
  ASSERT_EQ(reseeded.exit_code, 0) << reseeded.output << cluster().Tail();
  // As in docs/recover/backup.md, restart the other nodes one at a time to pick up the new address.
  for (const int member : {Follower(leader, 2), leader}) {
    ASSERT_TRUE(cluster().Terminate(member));
    ASSERT_TRUE(cluster().Start(member).ok());
    if (member != leader) {
      ASSERT_TRUE(cluster().Start(lost).ok());
    }
    ASSERT_TRUE(cluster().AwaitReady(member).ok()) << cluster().Tail();
    AwaitAcknowledged(50);
  }
  AwaitCaughtUp(lost);
  AwaitAcknowledged(100);
  StopAndCompare();
}

}  // namespace
}  // namespace lockstep::testing_system
