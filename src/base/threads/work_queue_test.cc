#include "base/threads/work_queue.h"

#include <gtest/gtest.h>

#include <chrono>
#include <latch>
#include <string>
#include <thread>

namespace lockstep {
namespace {

// The worker is busy until the queue stops, and one more task fills the queue.
class FullWorkQueueTest : public ::testing::Test {
 protected:
  void SetUp() override {
    ASSERT_TRUE(queue_.TryPost([this] {
      started_.count_down();
      ran_ += queue_.Pause(std::chrono::minutes(1)) ? "slept" : "woken";
    }));
    started_.wait();
    ASSERT_TRUE(queue_.TryPost([this] { ran_ += " second"; }));
  }

  std::string ran_;
  std::latch started_{1};
  WorkQueue queue_{"test", ThreadKind::kNormal, 1, WorkQueue::Start::kOnFirstTask};
};

TEST_F(FullWorkQueueTest, RejectsATask) {
  EXPECT_FALSE(queue_.TryPost([] {}));
}

TEST_F(FullWorkQueueTest, StopReturnsTheTasksThatDidNotRun) {
  EXPECT_EQ(queue_.Stop().size(), 1U);
  EXPECT_EQ(ran_, "woken");
  EXPECT_FALSE(queue_.TryPost([] {}));
}

TEST_F(FullWorkQueueTest, DrainRunsEveryTaskInOrder) {
  queue_.PostOrRun([this] { queue_.PostOrRun([this] { ran_ += " fourth"; }); });
  queue_.PostOrRun([this] { ran_ += " third"; });
  queue_.Drain();
  EXPECT_EQ(ran_, "woken second third fourth");
}

TEST(WorkQueueTest, TheCallerRunsATaskOnceTheWorkerIsGone) {
  for (const auto start : {WorkQueue::Start::kNow, WorkQueue::Start::kOnFirstTask}) {
    WorkQueue queue("test", ThreadKind::kNormal, WorkQueue::kUnbounded, start);
    queue.Drain();
    std::thread::id runner;
    queue.PostOrRun([&] { runner = std::this_thread::get_id(); });
    EXPECT_EQ(runner, std::this_thread::get_id());
  }
}

}  // namespace
}  // namespace lockstep
