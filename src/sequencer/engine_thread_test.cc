// Tests when the engine thread serves queries and takes snapshots, one duty cycle at a time.
#include "sequencer/engine_thread.h"

#include <gtest/gtest.h>

#include <array>
#include <cstddef>
#include <cstdint>

#include "base/clock.h"
#include "base/threads/ingress_ring.h"
#include "base/time_units.h"
#include "sequencer/sequencer_for_test.h"

namespace lockstep {
namespace {

// Each entry takes a millisecond of work, and the thread then waits nine more for its core.
class SlowStateMachine final : public StateMachine {
 public:
  explicit SlowStateMachine(SimulatedClock& clock) : clock_(clock) {}

  [[nodiscard]] Status LoadSnapshot(SnapshotReader& /*reader*/) override { return Status::Ok(); }
  void Apply(std::int64_t /*position*/, std::int64_t /*timestamp_ns*/,
             std::span<const std::byte> /*entry*/) override {
    applying_ns_ += kNsPerMs;
    clock_.AdvanceNs(10 * kNsPerMs);
  }
  [[nodiscard]] std::int64_t ApplyingNs() const override { return applying_ns_; }
  void OnLeadership(std::int64_t /*term*/, std::int32_t /*leader*/) override {}
  [[nodiscard]] bool WriteSnapshot(SnapshotWriter& /*writer*/) const override { return true; }
  [[nodiscard]] std::uint64_t Digest() const override { return 0; }
  [[nodiscard]] std::int64_t NextDeadlineNs() const override { return INT64_MAX; }

 private:
  SimulatedClock& clock_;
  std::int64_t applying_ns_ = 0;
};

TEST(EngineThreadTest, TakesASnapshotBeforeReplayTimeGrowsTooLong) {
  SimulatedClock clock(0);
  MemorySequencer sequencer;
  SlowStateMachine state(clock);
  IngressRing queries(1 << 16);
  EngineThread thread(
      EngineThreadOptions(), sequencer, state, queries, [](std::span<const std::byte> /*query*/) {},
      clock);
  // 10 ms of work per second: after 100 s a replay would take one second, although the log holds
  // only a few kilobytes.
  const std::array<std::byte, 8> entry{};
  int seconds = 0;
  while (thread.snapshot_counters().started() == 0 && seconds < 500) {
    for (int i = 0; i < 10; ++i) {
      ASSERT_TRUE(sequencer.Append(entry));
    }
    sequencer.Commit();
    thread.DoWork();
    clock.AdvanceNs(1'000 * kNsPerMs);
    ++seconds;
  }
  EXPECT_EQ(seconds, 100);
}

TEST(EngineThreadTest, ReturnsToTheLogAfterOneSlowQuery) {
  SimulatedClock clock(0);
  MemorySequencer sequencer;
  SlowStateMachine state(clock);
  IngressRing queries(1 << 16);
  std::int64_t cost_ns = kNsPerMs;
  EngineThread thread(
      EngineThreadOptions(), sequencer, state, queries,
      [&](std::span<const std::byte> /*query*/) { clock.AdvanceNs(cost_ns); }, clock);
  const std::array<std::byte, 8> query{};
  for (int i = 0; i < 10; ++i) {
    ASSERT_TRUE(queries.TryWrite(query));
  }
  EXPECT_EQ(thread.ServeQueries(), 1U);
  cost_ns = 1'000;
  EXPECT_EQ(thread.ServeQueries(), 9U);
}

}  // namespace
}  // namespace lockstep
