#include "sequencer/batcher.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>
#include <string>
#include <utility>

#include "lockstep_sbe/Tick.h"
#include "sequencer/memory_sequencer_for_test.h"

namespace lockstep {
namespace {

class BatcherTest : public MemorySequencerTest {
 protected:
  void Send(const std::string& command) { ASSERT_TRUE(ingress_.TryWrite(CommandBytes(command))); }
  void CommitAndApply() {
    sequencer_.Commit();
    sequencer_.ApplyCommitted(driver_, 1'000);
  }
  static BatcherOptions InCluster(Leadership& leadership) {
    return {.origin_node = 3,
            .boot_id = 77,
            .tick_interval_ns = 50,
            .lease_ns = 120,
            .leadership = &leadership};
  }
  static std::uint16_t TemplateOf(const std::string& command) {
    return ReadMessageHeader(CommandBytes(command)).template_id;
  }

  Batcher batcher_{{.origin_node = 3, .boot_id = 77, .batch_limit_bytes = limits::kMinBatchBytes},
                   ingress_,
                   sequencer_,
                   driver_,
                   clock_};
};

TEST_F(BatcherTest, AllWaitingCommandsFormOneEntry) {
  EXPECT_EQ(batcher_.AppendWaiting(10), 0U);
  Send("first");
  Send("second command");
  Send("third");
  EXPECT_EQ(batcher_.AppendWaiting(10), 1U);
  EXPECT_TRUE(batcher_.Empty());
  Send("fourth");
  EXPECT_EQ(batcher_.AppendWaiting(10), 1U);
  CommitAndApply();
  EXPECT_EQ(state_.commands(),
            (std::vector<std::string>{"first", "second command", "third", "fourth"}));
  auto header = EntryReader(sequencer_.entries[1]).Header();
  EXPECT_EQ(header.originNode(), 3);
  EXPECT_EQ(header.bootId(), 77U);
  EXPECT_EQ(header.batchSequence(), 2U);
  EXPECT_EQ(header.commandCount(), 1U);
  EXPECT_EQ(EntryReader(sequencer_.entries[0]).Header().commandCount(), 3U);
  EXPECT_EQ(batcher_.commands_appended(), 4U);
  EXPECT_EQ(batcher_.entries_appended(), 2U);
}

TEST_F(BatcherTest, EntriesRespectTheSizeLimitAndKeepOrder) {
  std::vector<std::string> sent;
  for (int i = 0; i < 100; ++i) {
    sent.push_back("command " + std::to_string(i) + std::string(static_cast<std::size_t>(i), '.'));
    Send(sent.back());
  }
  EXPECT_EQ(batcher_.AppendWaiting(2), 2U);
  EXPECT_FALSE(batcher_.Empty());
  EXPECT_GT(batcher_.AppendWaiting(1'000), 2U);
  for (const auto& entry : sequencer_.entries) {
    EXPECT_LE(entry.size(), limits::kMinBatchBytes);
  }
  CommitAndApply();
  EXPECT_EQ(state_.commands(), sent);
}

TEST_F(BatcherTest, RetriesARejectedEntryUnchanged) {
  Send("one");
  sequencer_.refuse = AppendError::kBackPressured;
  EXPECT_EQ(batcher_.AppendWaiting(10), 0U);
  EXPECT_TRUE(batcher_.IsHeldBack());
  Send("two");
  EXPECT_EQ(batcher_.AppendWaiting(10), 0U);
  EXPECT_FALSE(batcher_.Empty());
  EXPECT_FALSE(ingress_.Empty());
  EXPECT_EQ(batcher_.times_refused(), 2U);
  sequencer_.refuse.reset();
  EXPECT_EQ(batcher_.AppendWaiting(10), 2U);
  EXPECT_FALSE(batcher_.IsHeldBack());
  CommitAndApply();
  EXPECT_EQ(state_.commands(), (std::vector<std::string>{"one", "two"}));
  EXPECT_EQ(EntryReader(sequencer_.entries[0]).Header().batchSequence(), 1U);
  EXPECT_EQ(EntryReader(sequencer_.entries[1]).Header().batchSequence(), 2U);
}

TEST_F(BatcherTest, LogsOneTickPerDeadlineUntilItIsApplied) {
  state_.deadline_ns = 2'000;
  Send("arms the deadline");
  EXPECT_EQ(batcher_.AppendWaiting(10), 1U);
  CommitAndApply();
  EXPECT_EQ(batcher_.TickDueInNs(), 1'000);
  EXPECT_EQ(batcher_.AppendWaiting(10), 0U);
  clock_.AdvanceNs(1'000);
  Send("behind the tick");
  EXPECT_EQ(batcher_.AppendWaiting(10), 1U);
  EXPECT_EQ(batcher_.TickDueInNs(), INT64_MAX);
  EXPECT_EQ(batcher_.AppendWaiting(10), 0U);
  state_.deadline_ns = 5'000;
  CommitAndApply();
  EXPECT_EQ(batcher_.TickDueInNs(), 3'000);
  const auto commands = state_.commands();
  ASSERT_EQ(commands.size(), 3U);
  EXPECT_EQ(TemplateOf(commands[1]), sbe::Tick::sbeTemplateId());
  EXPECT_EQ(commands[2], "behind the tick");
  // If a deadline is still due after its Tick was applied, another Tick follows.
  clock_.AdvanceNs(10'000);
  EXPECT_EQ(batcher_.AppendWaiting(10), 1U);
  CommitAndApply();
  EXPECT_EQ(batcher_.AppendWaiting(10), 1U);
}

TEST_F(BatcherTest, KeepsTheTickInARejectedEntry) {
  state_.deadline_ns = 500;
  driver_.OnLeadership(1, 0);
  sequencer_.refuse = AppendError::kBackPressured;
  EXPECT_EQ(batcher_.AppendWaiting(10), 0U);
  EXPECT_EQ(batcher_.AppendWaiting(10), 0U);
  sequencer_.refuse.reset();
  EXPECT_EQ(batcher_.AppendWaiting(10), 1U);
  CommitAndApply();
  EXPECT_EQ(state_.commands().size(), 1U);
}

TEST_F(BatcherTest, DropsTheRingWhileNotLeader) {
  Leadership leadership;
  Batcher batcher(InCluster(leadership), ingress_, sequencer_, driver_, clock_);
  state_.deadline_ns = 500;
  driver_.OnLeadership(1, 0);
  Send("to be dropped");
  EXPECT_EQ(batcher.TickDueInNs(), INT64_MAX) << "a follower does not tick";
  EXPECT_EQ(batcher.AppendWaiting(10), 0U);
  EXPECT_TRUE(batcher.Empty());
  EXPECT_EQ(batcher.commands_dropped(), 1U);
  EXPECT_TRUE(sequencer_.entries.empty());

  leadership.Open(1);
  Send("for the log");
  EXPECT_EQ(batcher.AppendWaiting(10), 1U);
  EXPECT_EQ(EntryReader(sequencer_.entries[0]).Header().commandCount(), 2U) << "a tick goes first";
}

TEST_F(BatcherTest, RenewsLeasesAfterTheWallClockStepsBack) {
  Leadership leadership;
  leadership.Open(1);
  Batcher batcher(InCluster(leadership), ingress_, sequencer_, driver_, clock_);
  EXPECT_EQ(batcher.AppendWaiting(10), 1U);
  CommitAndApply();
  clock_.StepWallNs(-900);
  EXPECT_EQ(batcher.TickDueInNs(), 50);
  clock_.AdvanceNs(50);
  EXPECT_EQ(batcher.AppendWaiting(10), 1U);
}

TEST_F(BatcherTest, DropsARejectedEntryWhenLeadershipIsLost) {
  Leadership leadership;
  leadership.Open(1);
  Batcher batcher({.origin_node = 3, .boot_id = 77, .leadership = &leadership}, ingress_,
                  sequencer_, driver_, clock_);
  Send("held back");
  sequencer_.refuse = AppendError::kBackPressured;
  EXPECT_EQ(batcher.AppendWaiting(10), 0U);
  leadership.Close();
  sequencer_.refuse.reset();
  EXPECT_EQ(batcher.AppendWaiting(10), 0U);
  EXPECT_TRUE(batcher.Empty());
  leadership.Open(2);
  EXPECT_EQ(batcher.AppendWaiting(10), 0U) << "the entry is not logged in a later epoch";
}

// Otherwise history would fall further and further behind, and so would the snapshots.
TEST_F(BatcherTest, ThrottlesCommandsBelowTheHistoryRateWhileHistoryIsFarBehind) {
  HistoryProgress history;
  Batcher batcher({.origin_node = 3, .boot_id = 77, .history = [&] { return history; }}, ingress_,
                  sequencer_, driver_, clock_);
  // Runs for a second and returns history's backlog.
  const auto take_for_a_second = [&](std::uint64_t stored_per_ms) {
    for (int ms = 0; ms < 1'000; ++ms) {
      clock_.AdvanceNs(1'000'000);
      history.stored += stored_per_ms;
      while (ingress_.TryWrite(CommandBytes("command"))) {
      }
      const std::uint64_t before = batcher.commands_appended();
      batcher.AppendWaiting(1'000);
      history.seen += batcher.commands_appended() - before;
    }
    return history.seen - history.stored;
  };
  batcher.AppendWaiting(1'000);
  EXPECT_EQ(batcher.limit_per_second(), 0U);
  history.seen += 2 * IntakePace::kMaxWaiting;
  take_for_a_second(20);
  std::uint64_t waiting = take_for_a_second(20);
  EXPECT_TRUE(batcher.IsPaced());
  for (int second = 0; second < 5; ++second) {
    const std::uint64_t before = std::exchange(waiting, take_for_a_second(20));
    EXPECT_LT(waiting, before - 4'000);
    EXPECT_NEAR(static_cast<double>(batcher.limit_per_second()), 15'000, 10);
  }
  // History stalls, but the market keeps trading.
  const std::uint64_t before = batcher.commands_appended();
  take_for_a_second(0);
  take_for_a_second(0);
  EXPECT_GT(batcher.commands_appended() - before, 19'000U);
  history.stored = history.seen;
  batcher.AppendWaiting(1'000);
  EXPECT_EQ(batcher.limit_per_second(), 0U);
  EXPECT_FALSE(batcher.IsPaced());
}

class BatcherReaderTest : public BatcherTest {
 protected:
  void PublishBytes(std::size_t bytes) {
    for (std::size_t i = 0; i < bytes; i += limits::kMaxEventBytes) {
      std::memset(ring_.Claim(limits::kMaxEventBytes), 0, limits::kMaxEventBytes);
      ring_.Commit(limits::kMaxEventBytes);
    }
    ring_.Publish();
  }
  void Read(std::size_t events) {
    reader_.Poll([](std::span<const std::byte> /*event*/) {}, events);
  }

  EventRing ring_{8 * ReaderPace::kMaxLagBytes, INT64_MAX, [] {}};
  EventRing::Reader& reader_ = ring_.Attach();
  Batcher paced_{
      {.origin_node = 3, .boot_id = 77, .events = &ring_}, ingress_, sequencer_, driver_, clock_};
};

TEST_F(BatcherReaderTest, CommandsWaitForASlowReaderButNotForAStoppedOne) {
  PublishBytes(2 * ReaderPace::kMaxLagBytes);
  Send("waits");
  for (int round = 0; round < 10; ++round) {
    Read(1);
    EXPECT_EQ(paced_.AppendWaiting(10), 0U);
    EXPECT_TRUE(paced_.NeedsPolling());
    clock_.AdvanceNs(ReaderPace::kMaxWaitNs);
  }
  EXPECT_EQ(paced_.AppendWaiting(10), 1U);
  Read(SIZE_MAX);
  Send("passes");
  EXPECT_EQ(paced_.AppendWaiting(10), 1U);
  EXPECT_FALSE(paced_.NeedsPolling());
}

TEST_F(BatcherReaderTest, ContinuedWorkWaitsForTheReadersAndLetsCommandsPass) {
  state_.deadline_ns = 0;
  driver_.OnLeadership(1, 0);
  PublishBytes(2 * ReaderPace::kMaxLagForTickBytes);
  EXPECT_EQ(paced_.AppendWaiting(10), 0U);
  EXPECT_TRUE(paced_.NeedsPolling());
  Send("passes");
  EXPECT_EQ(paced_.AppendWaiting(10), 1U);
  PublishBytes(ReaderPace::kMaxLagInWorkBytes);
  Send("waits");
  EXPECT_EQ(paced_.AppendWaiting(10), 0U);
  Read(SIZE_MAX);
  EXPECT_LE(paced_.TickDueInNs(), 0);
  PublishBytes(ReaderPace::kMaxLagInWorkBytes);
  clock_.AdvanceNs(ReaderPace::kMaxWaitNs);
  EXPECT_LE(paced_.TickDueInNs(), 0) << "a liquidation never waits for long";
}

// A follower must not keep waking up for commands that it will never accept.
TEST_F(BatcherTest, ThrottlingEndsWhenLeadershipIsLost) {
  Leadership leadership;
  leadership.Open(1);
  Batcher batcher({.origin_node = 3,
                   .boot_id = 77,
                   .leadership = &leadership,
                   .history = [] { return HistoryProgress{.seen = 2 * IntakePace::kMaxWaiting}; }},
                  ingress_, sequencer_, driver_, clock_);
  Send("waits");
  EXPECT_EQ(batcher.AppendWaiting(10), 0U);
  EXPECT_TRUE(batcher.IsPaced());
  EXPECT_NE(batcher.limit_per_second(), 0U);
  leadership.Close();
  EXPECT_EQ(batcher.AppendWaiting(10), 0U);
  EXPECT_FALSE(batcher.IsPaced());
  EXPECT_EQ(batcher.limit_per_second(), 0U);
}

}  // namespace
}  // namespace lockstep
