// Pinning a node's threads to cores: the `threads` and `cores` settings in [cluster].
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "base/threads/thread_kind.h"
#include "testing/launch/local_cluster.h"
#include "testing/support/directories.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

class ThreadsTest : public testing::Test {
 protected:
  void Make(const std::string& cluster_settings) {
    auto created =
        LocalCluster::Make({.executable = testing_support::BuildDirectory() + "/lockstep",
                            .directory = directory_.path(),
                            .members = 1,
                            .cluster_settings = cluster_settings,
                            .more_settings = {}});
    ASSERT_TRUE(created) << created.error().message();
    cluster_ = std::move(*created);
  }

  // Thread name → allowed cores, in the kernel's list format.
  [[nodiscard]] std::map<std::string, std::string> AllowedCores() const {
    std::map<std::string, std::string> cores;
    const std::string tasks = "/proc/" + std::to_string(cluster_->pid(0)) + "/task";
    for (const auto& task : std::filesystem::directory_iterator(tasks)) {
      std::string name;
      std::getline(std::ifstream(task.path() / "comm"), name);
      std::ifstream status(task.path() / "status");
      const std::string key = "Cpus_allowed_list:\t";
      for (std::string line; std::getline(status, line);) {
        if (line.starts_with(key)) {
          cores[name] = line.substr(key.size());
        }
      }
    }
    return cores;
  }

  const TemporaryDirectory directory_;
  std::unique_ptr<LocalCluster> cluster_;
};

TEST_F(ThreadsTest, DedicatedThreadsArePinnedToTheirCores) {
  const std::vector<int> usable = UsableCores();
  const std::string first = std::to_string(usable.front());
  const std::string last = std::to_string(usable.back());
  Make("threads = \"dedicated\"\ncores = [" + first + ", " + last + ", " + last + "]");
  const Status started = cluster_->StartAll();
  ASSERT_TRUE(started.ok()) << started.message();
  auto cores = AllowedCores();
  EXPECT_EQ(cores["aeron-io"], first);
  EXPECT_EQ(cores["sequencer"], last);
  EXPECT_EQ(cores["engine"], last);
}

TEST_F(ThreadsTest, NonexistentCoreIsRejected) {
  Make("threads = \"dedicated\"\ncores = [0, 1, 9999]");
  ASSERT_TRUE(cluster_->Start(0).ok());
  const auto code = cluster_->AwaitExit(0);
  ASSERT_TRUE(code) << code.error().message();
  EXPECT_EQ(*code, 2);
  EXPECT_NE(cluster_->Tail().find("cluster.cores must be three cores"), std::string::npos)
      << cluster_->Tail();
}

TEST_F(ThreadsTest, DedicatedThreadsRequireCores) {
  Make("threads = \"dedicated\"");
  ASSERT_TRUE(cluster_->Start(0).ok());
  const auto code = cluster_->AwaitExit(0);
  ASSERT_TRUE(code) << code.error().message();
  EXPECT_EQ(*code, 2);
  EXPECT_NE(cluster_->Tail().find("belong together"), std::string::npos) << cluster_->Tail();
}

}  // namespace
}  // namespace lockstep
