#include "base/threads/waker.h"

#include <gtest/gtest.h>
#include <poll.h>

#include <atomic>
#include <cstdint>
#include <thread>

#include "base/time_units.h"

namespace lockstep {
namespace {

// A lost wake-up makes the test hang.
constexpr std::int64_t kNeverNs = 3'600 * kNsPerSecond;

bool IsReadable(const Waker& waker, int timeout_ms = 0) {
  pollfd entry = {.fd = waker.fd(), .events = POLLIN, .revents = 0};
  return poll(&entry, 1, timeout_ms) == 1;
}

TEST(WakerTest, DescriptorIsReadableFromNotifyUntilDisarm) {
  Waker waker;
  waker.Notify();
  EXPECT_FALSE(IsReadable(waker)) << "nobody was asleep";
  waker.Arm();
  EXPECT_FALSE(IsReadable(waker));
  waker.Notify();
  EXPECT_TRUE(IsReadable(waker));
  waker.Wait(kNeverNs);
  waker.Disarm();
  EXPECT_FALSE(IsReadable(waker));
}

TEST(WakerTest, LosesNoWakeUpWhenTheSleeperAlternatesBetweenWaitAndPoll) {
  constexpr int kRounds = 2'000;
  std::atomic<int> turn{0};
  const auto play = [&turn](int side, Waker& own, Waker& other) {
    for (int round = 0; round < kRounds; ++round) {
      while (turn.load() % 2 != side) {
        own.Arm();
        if (turn.load() % 2 != side) {
          round % 3 == 0 ? static_cast<void>(IsReadable(own, -1)) : own.Wait(kNeverNs);
        }
        own.Disarm();
      }
      turn.fetch_add(1);
      other.Notify();
    }
  };
  Waker first;
  Waker second;
  std::thread partner([&] { play(1, second, first); });
  play(0, first, second);
  partner.join();
  EXPECT_EQ(turn.load(), 2 * kRounds);
  first.Disarm();
  EXPECT_FALSE(IsReadable(first));
}

}  // namespace
}  // namespace lockstep
