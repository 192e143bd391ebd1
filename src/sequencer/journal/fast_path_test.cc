// Tests the fast path with the real threads and a real journal. The test's thread is the gateway.
#include "sequencer/fast_path.h"

#include <gtest/gtest.h>

#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <functional>
#include <span>
#include <string>
#include <thread>
#include <vector>

#include "base/clock.h"
#include "base/latency_histogram.h"
#include "base/limits.h"
#include "base/state_machine.h"
#include "base/status.h"
#include "base/threads/event_ring.h"
#include "base/threads/ingress_ring.h"
#include "lockstep_sbe/BatchEnd.h"
#include "protocol/entry.h"
#include "sequencer/batcher.h"
#include "sequencer/engine_thread.h"
#include "sequencer/journal/journal_for_test.h"
#include "sequencer/journal/journal_sequencer.h"
#include "sequencer/sequencer_for_test.h"
#include "sequencer/sequencer_thread.h"
#include "sequencer/state_machine_driver.h"

namespace lockstep {
namespace {

// Records the commands, and writes `events_per_entry` large events for each entry.
class TalkativeMachine final : public StateMachine {
 public:
  explicit TalkativeMachine(EventRing& events) : events_(events) {}

  [[nodiscard]] Status LoadSnapshot(SnapshotReader& /*reader*/) override { return Status::Ok(); }
  void Apply(std::int64_t position, std::int64_t timestamp_ns,
             std::span<const std::byte> entry) override {
    recorder.Apply(position, timestamp_ns, entry);
    thread.store(std::this_thread::get_id());
    for (int i = 0; i < events_per_entry; ++i) {
      std::memset(events_.Claim(limits::kMaxEventBytes), 0, limits::kMaxEventBytes);
      events_.Commit(limits::kMaxEventBytes);
    }
  }
  void OnLeadership(std::int64_t /*term*/, std::int32_t /*leader*/) override {}
  [[nodiscard]] bool WriteSnapshot(SnapshotWriter& /*writer*/) const override { return true; }
  [[nodiscard]] std::uint64_t Digest() const override { return 0; }
  [[nodiscard]] std::int64_t NextDeadlineNs() const override { return INT64_MAX; }

  CommandRecorder recorder;
  int events_per_entry = 0;
  std::atomic<std::thread::id> thread;  // that applied the last entry

 private:
  EventRing& events_;
};

// Advances by `step_ns` with each reading, so that a commit appears to take that long.
class SteppingClock final : public Clock {
 public:
  [[nodiscard]] std::int64_t WallNs() const override { return MonotonicNs(); }
  [[nodiscard]] std::int64_t MonotonicNs() const override { return now_ns += step_ns; }

  mutable std::atomic<std::int64_t> now_ns{0};
  std::int64_t step_ns = 0;
};

class FastPathTest : public JournalTest {
 protected:
  void SetUp() override { ASSERT_TRUE(journal_.Recover(driver_).ok()); }
  void StartThreads() {
    engine_thread_.Start();
    sequencer_thread_.Start();
  }

  void Write(const std::string& command) {
    while (!ingress_.TryWriteQuietly(CommandBytes(command))) {
      std::this_thread::yield();
    }
  }
  // Submits one command as a gateway does, and waits for its events. Returns true on the fast path.
  bool Submit() {
    const std::uint64_t expected = commands_seen_ + 1;
    syncs_at_submit_ = Syncs();
    Write("command");
    const bool is_fast = fast_path_.TryRun(poll_);
    if (!is_fast) {
      ingress_.NotifyReader();
    }
    AwaitCommands(expected);
    return is_fast;
  }
  void AwaitCommands(std::uint64_t count) {
    while (commands_seen_ < count) {
      poll_();
      std::this_thread::yield();
    }
  }
  // The threads wake up now and then, so any attempt may find them awake.
  void SubmitUntilAppliedHere() {
    while (!Submit() || state_.thread.load() != std::this_thread::get_id()) {
      std::this_thread::sleep_for(std::chrono::milliseconds(1));
    }
  }

  [[nodiscard]] std::uint64_t Syncs() const {
    std::uint64_t syncs = 0;
    for (std::size_t bucket = 0; bucket < LatencyHistogram::kBuckets; ++bucket) {
      syncs += journal_.sync_latency().CountIn(bucket);
    }
    return syncs;
  }
  void OnEvent(std::span<const std::byte> event) {
    if (ReadMessageHeader(event).template_id != sbe::BatchEnd::sbeTemplateId()) {
      ++other_events_seen_;
      return;
    }
    auto end = Decode<sbe::BatchEnd>(event);
    EXPECT_LE(end.position(), journal_.committed_position());
    EXPECT_GT(Syncs(), syncs_at_submit_) << "an event has left before the sync";
    commands_seen_ += end.commandCount();
  }

  IngressRing ingress_{65'536};
  IngressRing queries_{65'536};
  EventRing events_{65'536, INT64_MAX, [] {}};
  EventRing::Reader& reader_ = events_.Attach();
  TalkativeMachine state_{events_};
  StateMachineDriver driver_{state_, events_, TestClock(), {.node = 1, .boot_id = 1}};
  JournalSequencer journal_{Options()};
  Batcher batcher_{{.origin_node = 1, .boot_id = 1, .batch_limit_bytes = 2'000},
                   ingress_,
                   journal_,
                   driver_,
                   TestClock()};
  EngineThread engine_thread_{{}, journal_, driver_, queries_, nullptr, TestClock()};
  SequencerThread sequencer_thread_{{}, batcher_, journal_, ingress_, TestClock()};
  SteppingClock commit_clock_;
  FastPath fast_path_{sequencer_thread_, engine_thread_, events_, commit_clock_};
  std::uint64_t syncs_at_submit_ = 0;
  std::uint64_t commands_seen_ = 0;
  std::uint64_t other_events_seen_ = 0;
  const std::function<void()> poll_ = [this] {
    reader_.Poll([this](std::span<const std::byte> event) { OnEvent(event); }, 16);
  };
};

TEST_F(FastPathTest, SyncsAndAppliesOnTheCallingThreadOnlyWhileTheThreadsRun) {
  EXPECT_FALSE(fast_path_.TryRun(poll_));
  StartThreads();
  SubmitUntilAppliedHere();
  sequencer_thread_.Stop();
  Write("too late");
  EXPECT_FALSE(fast_path_.TryRun(poll_));
  EXPECT_EQ(batcher_.commands_appended(), commands_seen_);
}

// The writer would otherwise wait for a reader that is its own thread.
TEST_F(FastPathTest, AnEntryMayHaveMoreEventsThanTheRingHolds) {
  constexpr std::uint64_t kEvents = std::uint64_t{4} * 65'536 / limits::kMaxEventBytes;
  state_.events_per_entry = static_cast<int>(kEvents);
  StartThreads();
  SubmitUntilAppliedHere();
  EXPECT_EQ(other_events_seen_, commands_seen_ * kEvents);
}

TEST_F(FastPathTest, ClosesWhileTheDiskIsSlow) {
  StartThreads();
  commit_clock_.step_ns = FastPath::kSlowCommitNs;
  const auto await_fast_commit = [this] {
    while (!Submit()) {
      commit_clock_.now_ns -= commit_clock_.step_ns;  // a failed attempt takes no time
      std::this_thread::sleep_for(std::chrono::milliseconds(1));
    }
  };
  for (int i = 0; i < FastPath::kMaxSlowCommits; ++i) {
    await_fast_commit();
  }
  commit_clock_.step_ns = 0;
  for (int i = 0; i < 20; ++i) {
    std::this_thread::sleep_for(std::chrono::milliseconds(1));  // lets the threads fall asleep
    EXPECT_FALSE(Submit());
  }
  commit_clock_.now_ns += FastPath::kClosedNs;
  await_fast_commit();
  EXPECT_EQ(fast_path_.runs(), FastPath::kMaxSlowCommits + 1U);
}

TEST_F(FastPathTest, CommandsOnBothPathsArriveOnceAndInOrder) {
  constexpr int kEach = 1'000;
  StartThreads();
  SubmitUntilAppliedHere();
  const std::size_t before = commands_seen_;
  std::thread other([this] {
    for (int i = 0; i < kEach; ++i) {
      Write("b" + std::to_string(i));
      ingress_.NotifyReader();
      std::this_thread::sleep_for(std::chrono::microseconds(i % 7 * 100));
    }
  });
  for (int i = 0; i < kEach; ++i) {
    Write("a" + std::to_string(i));
    if (!fast_path_.TryRun(poll_)) {
      ingress_.NotifyReader();
      poll_();
    }
    std::this_thread::sleep_for(std::chrono::microseconds(i % 5 * 100));
  }
  AwaitCommands(before + std::size_t{2} * kEach);
  other.join();
  const std::vector<std::string> commands = state_.recorder.commands();
  int next_a = 0;
  int next_b = 0;
  for (const std::string& command : std::span(commands).subspan(before)) {
    ASSERT_EQ(std::stoi(command.substr(1)), command[0] == 'a' ? next_a++ : next_b++);
  }
  EXPECT_EQ(next_a, kEach);
  EXPECT_EQ(next_b, kEach);
}

}  // namespace
}  // namespace lockstep
