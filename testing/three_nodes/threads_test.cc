// Pinning a node's threads to cores: [cores], or the `threads` and `cores` settings in [cluster].
#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "base/threads/thread_kind.h"
#include "testing/launch/local_cluster.h"
#include "testing/support/allowed_cores.h"
#include "testing/support/directories.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

class ThreadsTest : public testing::Test {
 protected:
  void Make(const std::string& cluster_settings, const std::string& more_settings = {}) {
    auto created =
        LocalCluster::Make({.executable = testing_support::BuildDirectory() + "/lockstep",
                            .directory = directory_.path(),
                            .members = 1,
                            .cluster_settings = cluster_settings,
                            .more_settings = more_settings});
    ASSERT_TRUE(created) << created.error().message();
    cluster_ = std::move(*created);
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
  auto cores = testing_support::AllowedCores(cluster_->pid(0));
  EXPECT_EQ(cores["aeron-io"], first);
  EXPECT_EQ(cores["sequencer"], last);
  EXPECT_EQ(cores["engine"], last);
}

TEST_F(ThreadsTest, CoresSectionPinsANodesThreads) {
  const std::string first = std::to_string(UsableCores().front());
  const std::string last = std::to_string(UsableCores().back());
  Make("", "[cores]\ndriver = " + first + "\nsequencer = " + last + "\nengine = " + last + "\n");
  const Status started = cluster_->StartAll();
  ASSERT_TRUE(started.ok()) << started.message();
  auto cores = testing_support::AllowedCores(cluster_->pid(0));
  EXPECT_EQ(cores["aeron-io"], first);
  EXPECT_EQ(cores["sequencer"], last);
  EXPECT_EQ(cores["engine"], last);
}

TEST_F(ThreadsTest, ADriverWithoutACoreSharesTheSequencersThread) {
  Make("");
  const Status started = cluster_->StartAll();
  ASSERT_TRUE(started.ok()) << started.message();
  const auto cores = testing_support::AllowedCores(cluster_->pid(0));
  EXPECT_TRUE(cores.contains("sequencer"));
  EXPECT_FALSE(cores.contains("aeron-io"));
  EXPECT_EQ(cluster_->Terminate(0).value_or(-1), 0) << cluster_->Tail();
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
