#include "gateway/streams/stream_pacer.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <set>

#include "base/time_units.h"

namespace lockstep {
namespace {

constexpr std::int64_t kPacerStartNs = 1'000 * kNsPerSecond;

// Publishes for one second, and returns the number of writes.
std::size_t WritesInASecond(StreamPacer& pacer, std::size_t subscribers, std::int64_t messages) {
  std::set<std::int64_t> writes;
  for (std::int64_t i = 0; i < messages; ++i) {
    const std::int64_t now_ns = kPacerStartNs + i * kNsPerSecond / messages;
    const std::int64_t write_ns = pacer.WriteTime("a@trade", subscribers, now_ns);
    EXPECT_GE(write_ns, now_ns);
    EXPECT_LE(write_ns, now_ns + StreamPacer::kMaxPeriodNs);
    writes.insert(write_ns);
  }
  return writes.size();
}

TEST(StreamPacer, MoreSubscribersGetFewerWritesUpToTheLongestPeriod) {
  const auto writes = [](std::size_t subscribers) {
    StreamPacer pacer;
    return WritesInASecond(pacer, subscribers, 10'000);
  };
  EXPECT_EQ(writes(49), 10'000U);
  EXPECT_EQ(writes(100), 500U + StreamPacer::kBurst);
  EXPECT_EQ(writes(1'000), 50U + StreamPacer::kBurst);
  EXPECT_EQ(writes(100'000), 50U + StreamPacer::kBurst);
}

TEST(StreamPacer, QuietStreamNeverWaitsBesideABusyOne) {
  StreamPacer pacer;
  for (std::int64_t ms = 0; ms < 3'000; ++ms) {
    const std::int64_t now_ns = kPacerStartNs + ms * kNsPerMs;
    static_cast<void>(pacer.WriteTime("a@trade", 1'000, now_ns));
    if (ms % 20 == 0) {
      EXPECT_EQ(pacer.WriteTime("b@trade", 1'000, now_ns), now_ns);
    }
  }
}

TEST(StreamPacer, ShortBurstLeavesAtOnceAndSimultaneousMessagesCountOnce) {
  StreamPacer pacer;
  std::int64_t now_ns = kPacerStartNs;
  for (std::int64_t i = 0; i < StreamPacer::kBurst; ++i, ++now_ns) {
    for (int message = 0; message < 10; ++message) {
      EXPECT_EQ(pacer.WriteTime("a@trade", 1'000, now_ns), now_ns);
    }
  }
  EXPECT_EQ(pacer.WriteTime("a@trade", 1'000, now_ns), kPacerStartNs + StreamPacer::kMaxPeriodNs);
}

TEST(StreamPacer, ForgetsAStreamThatHasBecomeQuiet) {
  StreamPacer pacer;
  WritesInASecond(pacer, 1'000, 1'000);
  const std::int64_t later_ns = kPacerStartNs + 2 * kNsPerSecond;
  EXPECT_EQ(pacer.WriteTime("b@trade", 1'000, later_ns), later_ns);
  EXPECT_EQ(pacer.size(), 1U);
  EXPECT_EQ(pacer.WriteTime("a@trade", 1'000, later_ns), later_ns);
}

}  // namespace
}  // namespace lockstep
