// A container's /dev/shm, which has only 64 MiB by default.

#include <gtest/gtest.h>
#include <sched.h>
#include <sys/mount.h>

#include <string>

#include "testing/three_nodes/cluster_fixture.h"

namespace lockstep::testing_system {
namespace {

constexpr const char* kSharedMemory = "/dev/shm";

class SharedMemoryTest : public ClusterTest {
 protected:
  void SetUp() override {
    if (unshare(CLONE_NEWNS) != 0 ||
        mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0 ||
        mount("tmpfs", kSharedMemory, "tmpfs", 0, "size=64m") != 0) {
      GTEST_SKIP() << "cannot create a mount namespace";
    }
    is_mounted_ = true;
    MakeCluster();
  }
  void TearDown() override {
    if (is_mounted_) {
      umount2(kSharedMemory, MNT_DETACH);
    }
  }

 private:
  bool is_mounted_ = false;
};

TEST_F(SharedMemoryTest, InsufficientSpaceIsReportedAtStartup) {
  ASSERT_TRUE(cluster().Start(0).ok());
  const auto code = cluster().AwaitExit(0);
  ASSERT_TRUE(code) << cluster().Tail();
  EXPECT_EQ(*code, 1);
  AwaitLine("/dev/shm: 64 MiB of shared memory are free, and a node needs 232");
  AwaitLine("driver_directory");
  ASSERT_EQ(mount("tmpfs", kSharedMemory, "tmpfs", MS_REMOUNT, "size=720m"), 0);
  StartCluster();
  StartTraders();
  AwaitAcknowledged(100);
  StopAndCompare();
}

}  // namespace
}  // namespace lockstep::testing_system
