// A node's decisions about a skip. testing/clients/test_fatal_entry.py has the real crashes.
#include "sequencer/skip/fatal_entry.h"

#include <gtest/gtest.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <fstream>
#include <span>
#include <string>
#include <string_view>

#include "base/limits.h"
#include "lockstep_sbe/TimelineStepKind.h"
#include "protocol/entry.h"
#include "protocol/timeline/timeline.h"
#include "sequencer/sequencer_for_test.h"
#include "sequencer/skip/executed_mark.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

class FatalEntryTest : public ::testing::Test {
 protected:
  using Bytes = std::array<std::byte, kEntryHeaderBytes>;
  static constexpr std::int64_t kFatal = 640;

  static Bytes EntryOf(std::uint64_t boot_id) {
    Bytes bytes{};
    EntryBuilder(bytes.data(), bytes.size()).Begin(1, boot_id, 1);
    return bytes;
  }
  void RecordCrashes(int count) const {
    std::ofstream file(directory_.Path("aborted-at"), std::ios::app);
    for (int i = 0; i < count; ++i) {
      file << kFatal << '\n';
    }
  }
  [[nodiscard]] FatalEntry Start(std::int64_t halt_at = FatalEntry::kNone) const {
    FatalEntry fatal;
    EXPECT_TRUE(fatal.Watch(directory_.path(), kFatal, [](std::string_view) {}, halt_at).ok());
    EXPECT_TRUE(fatal.KeepMark().ok());
    return fatal;
  }
  std::string Decision(std::span<const std::byte> entry, std::int64_t halt_at = FatalEntry::kNone) {
    const auto skips = Start(halt_at).Skips(kFatal, 1, entry, &state_);
    if (!skips) {
      return skips.error().message();
    }
    return *skips ? "skipped" : "tried";
  }

  const TemporaryDirectory directory_;
  const Bytes own_ = EntryOf(FatalEntry::BootId(1));
  const Bytes foreign_ = EntryOf(FatalEntry::BootId(1) ^ 1U);
  CommandRecorder state_;
};

// If the entry passed here, this node would differ from those that rely on its vote.
TEST_F(FatalEntryTest, AnAgreedEntryIsNotTriedAgain) {
  RecordCrashes(1);
  EXPECT_EQ(Decision(own_), "skipped");
}

TEST_F(FatalEntryTest, AnEntryThatCrashesOnlyOnReplayIsNotSkipped) {
  Start().Apply(state_, kFatal, 1, own_);
  Start().Apply(state_, kFatal - 64, 1, own_);
  RecordCrashes(2);
  EXPECT_TRUE(Decision(own_).contains("has executed the entry before"));
}

TEST_F(FatalEntryTest, AfterARebootAnyEntryOfTheLogMayHaveBeenExecuted) {
  const auto begun_after_crash = [this](std::uint64_t mount, std::int64_t log_end) {
    ExecutedMark mark;
    EXPECT_TRUE(mark.Open(directory_.path()).ok());
    mark.NoteMount(mount, log_end);
    mark.Begin(kFatal);
    mark.UndoBegin();
    return mark.begun_to();
  };
  EXPECT_EQ(begun_after_crash(1, 64), 64);
  EXPECT_EQ(begun_after_crash(1, kFatal), 64);
  EXPECT_EQ(begun_after_crash(2, kFatal), kFatal);
}

TEST_F(FatalEntryTest, AnEntryOfALeaderWithAnotherBuildIsNotSkipped) {
  RecordCrashes(2);
  EXPECT_TRUE(Decision(foreign_).contains("another build wrote the entry"));
}

TEST_F(FatalEntryTest, AnEntryThatHasPassedOnceIsNotSkipped) {
  RecordCrashes(1);
  Start().Apply(state_, kFatal, 1, own_);
  RecordCrashes(2);
  EXPECT_TRUE(Decision(own_).contains("has executed the entry before"));
}

TEST_F(FatalEntryTest, AnEntryThatALaterBuildHasTakenOverIsNotSkipped) {
  FatalEntry later = Start();
  later.Apply(state_, kFatal, 1, foreign_);
  later.Apply(state_, kFatal + 64, 1, own_);
  RecordCrashes(2);
  EXPECT_TRUE(Decision(own_).contains("has executed the entry before"));
}

TEST_F(FatalEntryTest, ATimelineIsSkippedOnlyIfAWitnessRepeatsIt) {
  const auto decide = [this](TimelineCause cause, std::int64_t halt_at) {
    std::array<std::byte, limits::kMaxCommandBytes> command{};
    std::array<std::byte, limits::kMinBatchBytes> bytes{};
    EntryBuilder entry(bytes.data(), bytes.size());
    entry.Begin(1, FatalEntry::BootId(1), 1);
    EXPECT_TRUE(entry.Add(EncodeTimelineStep(
        {.kind = sbe::TimelineStepKind::BEGIN, .timeline = 1, .cause = cause}, command)));
    return Decision(entry.Finish(), halt_at);
  };
  RecordCrashes(1);
  EXPECT_TRUE(decide(TimelineCause::kRestore, FatalEntry::kNone).contains("begins a timeline"));
  EXPECT_TRUE(decide(TimelineCause::kRestore, kFatal).contains("begins a timeline"));
  EXPECT_EQ(decide(TimelineCause::kWitness, FatalEntry::kNone), "skipped");
}

TEST_F(FatalEntryTest, OlderRulesHaveNoHaltingEntry) {
  RecordCrashes(2);
  EXPECT_EQ(Decision(own_, kFatal), "halt_at_entry = 640 is refused: it needs rules 9");
}

}  // namespace
}  // namespace lockstep
