#include "base/os/machine_memory.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <string>

namespace lockstep {
namespace {

class MachineMemoryTest : public ::testing::Test {
 protected:
  MachineMemoryTest() { Write("/proc/meminfo", "MemTotal:        2097152 kB\nMemFree: 1 kB\n"); }
  ~MachineMemoryTest() override { std::filesystem::remove_all(root_); }

  void Write(const std::string& path, const std::string& text) const {
    const std::filesystem::path file = root_ + path;
    std::filesystem::create_directories(file.parent_path());
    std::ofstream(file) << text;
  }

  const std::string root_ = std::filesystem::temp_directory_path() /
                            ("lockstep_machine_memory_" + std::to_string(::getpid()));
};

constexpr std::int64_t kGibibyte = std::int64_t{1} << 30;

TEST_F(MachineMemoryTest, UsesPhysicalMemoryWithoutACgroupLimit) {
  EXPECT_EQ(UsableMemoryBytes(root_), 2 * kGibibyte);
  Write("/proc/self/cgroup", "0::/system.slice/lockstep.service\n");
  Write("/sys/fs/cgroup/system.slice/lockstep.service/memory.max", "max\n");
  EXPECT_EQ(UsableMemoryBytes(root_), 2 * kGibibyte);
}

TEST_F(MachineMemoryTest, UsesTheLowestLimitInTheCgroupHierarchy) {
  Write("/proc/self/cgroup", "0::/system.slice/lockstep.service\n");
  Write("/sys/fs/cgroup/system.slice/lockstep.service/memory.max", "1610612736\n");
  EXPECT_EQ(UsableMemoryBytes(root_), 3 * kGibibyte / 2);
  Write("/sys/fs/cgroup/system.slice/memory.max", "1073741824\n");
  EXPECT_EQ(UsableMemoryBytes(root_), kGibibyte);
}

TEST_F(MachineMemoryTest, FindsTheLimitOfAContainerThatDoesNotSeeItsOwnPath) {
  Write("/proc/self/cgroup", "5:cpu,cpuacct:/docker/1f\n4:memory:/docker/1f\n0::/\n");
  Write("/sys/fs/cgroup/memory/memory.limit_in_bytes", "1073741824\n");
  EXPECT_EQ(UsableMemoryBytes(root_), kGibibyte);
}

TEST_F(MachineMemoryTest, IsUnlimitedWhenUnknown) {
  std::filesystem::remove_all(root_);
  EXPECT_EQ(UsableMemoryBytes(root_), INT64_MAX);
}

}  // namespace
}  // namespace lockstep
