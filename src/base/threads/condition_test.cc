#include "base/threads/condition.h"

#include <gtest/gtest.h>

#include <chrono>
#include <mutex>
#include <thread>

namespace lockstep {
namespace {

// On the wall clock, a deadline of the steady clock would lie decades in the past.
TEST(Condition, ATimeoutRunsOnTheSteadyClock) {
  constexpr std::chrono::milliseconds kTimeout(20);
  Condition condition;
  std::mutex mutex;
  std::unique_lock lock(mutex);
  const auto start = std::chrono::steady_clock::now();
  EXPECT_FALSE(condition.WaitFor(lock, kTimeout, [] { return false; }));
  EXPECT_GE(std::chrono::steady_clock::now() - start, kTimeout);
}

TEST(Condition, ANotificationEndsTheWait) {
  Condition condition;
  std::mutex mutex;
  bool is_set = false;
  std::unique_lock lock(mutex);
  const std::jthread setter([&] {
    const std::lock_guard held(mutex);
    is_set = true;
    condition.NotifyOne();
  });
  EXPECT_TRUE(condition.WaitFor(lock, std::chrono::hours(1), [&] { return is_set; }));
}

}  // namespace
}  // namespace lockstep
