// Tests what the journal does when the disk fails or is full, or the process is killed. The child
// processes are this test program, started again to run one of the DISABLED_Child tests below.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/mount.h>

#include <chrono>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <memory>
#include <random>
#include <sstream>
#include <string>
#include <thread>
#include <vector>

#include "sequencer/journal/journal_for_test.h"
#include "sequencer/journal/journal_sequencer.h"
#include "testing/support/disabled_test.h"

namespace lockstep {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing_support::NextOutput;
using testing_support::RunDisabledTest;

// The sanitizer's leak check does not work in a traced process; the parent checks for leaks.
constexpr const char* kNoLeakCheck = "ASAN_OPTIONS=detect_leaks=0";
constexpr const char* kDirectoryVariable = "LOCKSTEP_JOURNAL_TEST_DIRECTORY";

std::string OutputToEnd(const ChildProcess& child) {
  std::string all;
  for (std::string part = NextOutput(child, 60'000); !part.empty();
       part = NextOutput(child, 60'000)) {
    all += part;
  }
  return all;
}

// The journal in a child process. The parent selects the directory.
class JournalChild : public testing::Test {
 protected:
  void SetUp() override {
    const char* const directory = std::getenv(kDirectoryVariable);
    if (directory == nullptr) {
      GTEST_SKIP() << "only as a child of JournalFailureTest";
    }
    JournalOptions options;
    options.directory = directory;
    options.segment_bytes = kMinSegmentBytes;
    options.ring_bytes = kMinRingBytes;
    options.clock = &TestClock();
    sequencer_ = std::make_unique<JournalSequencer>(options);
    const Status recovered = sequencer_->Recover(state_);
    ASSERT_TRUE(recovered.ok()) << recovered.message();
  }

  [[nodiscard]] JournalSequencer& sequencer() { return *sequencer_; }
  [[nodiscard]] CountingStateMachine& state() { return state_; }

 private:
  CountingStateMachine state_;
  std::unique_ptr<JournalSequencer> sequencer_;
};

using JournalFailureTest = JournalTest;

// Appends groups of entries until it is killed; prints the number of the last entry after each
// commit.
TEST_F(JournalChild, DISABLED_AppendUntilKilled) {
  std::mt19937 random(std::random_device{}());
  for (std::uint64_t number = state().count() + 1;;) {
    const std::uint64_t group_end = number + random() % 5;
    while (number <= group_end) {
      if (sequencer().Append(MakeEntry(number, 20 + random() % 900))) {
        ++number;
      } else {
        ASSERT_FALSE(sequencer().storage_failed());
        break;
      }
    }
    if (sequencer().Commit() != 0) {
      std::printf("acknowledged %llu\n", static_cast<unsigned long long>(number - 1));
      std::fflush(stdout);
    }
    sequencer().ApplyCommitted(state(), 100);
    if (random() % 4 == 0) {
      sequencer().Commit();  // nothing to commit: writes a mark
    }
    if (random() % 50 == 0 && sequencer().applied_position() > 0) {
      const Status busy_is_fine = sequencer().TakeSnapshot(state());
      ASSERT_TRUE(busy_is_fine.ok() || busy_is_fine.code() == StatusCode::kUnavailable);
    }
  }
}

TEST_F(JournalFailureTest, AcknowledgedEntriesSurviveSigkill) {
  std::mt19937 random(11);
  std::uint64_t acknowledged = 0;
  for (int round = 0; round < 20; ++round) {
    {
      ChildProcess child = RunDisabledTest("JournalChild.DISABLED_AppendUntilKilled",
                                           kDirectoryVariable, directory_.path());
      std::string output;
      const std::size_t wanted = 200 + random() % 4'000;
      while (output.size() < wanted || output.find("acknowledged ") == std::string::npos) {
        const std::string part = NextOutput(child, 60'000);
        ASSERT_FALSE(part.empty()) << "the child exited unexpectedly: " << output;
        output += part;
      }
      child.Kill();
      output += NextOutput(child, 0);
      const std::size_t line = output.rfind("acknowledged ", output.rfind('\n'));
      ASSERT_NE(line, std::string::npos);
      const std::uint64_t now = std::stoull(output.substr(line + 13));
      ASSERT_GT(now, acknowledged);
      acknowledged = now;
    }
    CountingStateMachine state;
    JournalSequencer sequencer(Options());
    const Status recovered = sequencer.Recover(state);
    ASSERT_TRUE(recovered.ok()) << recovered.message();
    ASSERT_GE(state.count(), acknowledged) << "round " << round;
    // The log may also hold the entries of the unfinished commit, but no more.
    ASSERT_LE(state.count(), acknowledged + 5);
    for (std::size_t i = 1; i < state.numbers().size(); ++i) {
      ASSERT_EQ(state.numbers()[i], state.numbers()[i - 1] + 1);
    }
    if (!state.numbers().empty()) {
      ASSERT_EQ(state.numbers().back(), state.count());
    }
    acknowledged = state.count();
  }
}

// Commits until strace makes a commit fail, and prints the results.
TEST_F(JournalChild, DISABLED_CommitUntilItFails) {
  for (std::uint64_t number = 1; number <= 100; ++number) {
    ASSERT_TRUE(sequencer().Append(MakeEntry(number)));
    if (sequencer().Commit() == 0) {
      break;
    }
    std::printf("acknowledged %llu\n", static_cast<unsigned long long>(number));
    sequencer().ApplyCommitted(state(), 10);
  }
  std::printf("failed %d: %s\n", sequencer().storage_failed() ? 1 : 0,
              sequencer().StorageError().c_str());
  const auto refused = sequencer().Append(MakeEntry(1'000));
  std::printf("then %s\n",
              !refused && refused.error() == AppendError::kStorageFailed ? "refused" : "accepted");
  std::printf("committed again %zu, applied %zu of %llu\n", sequencer().Commit(),
              sequencer().ApplyCommitted(state(), 10),
              static_cast<unsigned long long>(state().count()));
  std::fflush(stdout);
}

constexpr const char* kCannotTrace =
    "strace is missing or not permitted, so no failure can be injected";

bool CanTrace(const std::string& directory) {
  ChildProcess probe =
      RunDisabledTest("NoSuchTest", kDirectoryVariable, directory,
                      {"strace", "-E", kNoLeakCheck, "-f", "-qq", "-o", "/dev/null"});
  OutputToEnd(probe);
  return probe.AwaitExit(60'000).value_or(-1) == 0;
}

class FailedCallTest : public JournalTest, public testing::WithParamInterface<const char*> {};

TEST_P(FailedCallTest, NothingIsAcceptedAfterTheFailure) {
  const std::string call = GetParam();
  if (!CanTrace(directory_.path())) {
    GTEST_SKIP() << kCannotTrace;
  }
  // Create a log first, so that the traced calls belong only to commits.
  {
    CountingStateMachine state;
    JournalSequencer sequencer(Options());
    ASSERT_TRUE(sequencer.Recover(state).ok());
    while (ListFiles(LogDirectory())->size() < 2) {
      std::this_thread::yield();
    }
  }
  // Recovery syncs once, for the end that it found. After that, each commit is one pwrite64 and one
  // fdatasync.
  const std::string injected = "inject=" + call + ":error=EIO:when=8+";
  std::string output;
  {
    const ChildProcess child = RunDisabledTest(
        "JournalChild.DISABLED_CommitUntilItFails", kDirectoryVariable, directory_.path(),
        {"strace", "-E", kNoLeakCheck, "-f", "-qq", "-o", "/dev/null", "-e", "trace=" + call, "-e",
         injected});
    output = OutputToEnd(child);
  }
  EXPECT_THAT(output, AllOf(HasSubstr("failed 1: " + SegmentPath(0) + ": " +
                                      (call == "pwrite64" ? "pwrite" : call)),
                            HasSubstr("Input/output error"), HasSubstr("then refused"),
                            HasSubstr("committed again 0, applied 0")));
  const std::size_t line = output.rfind("acknowledged ");
  ASSERT_NE(line, std::string::npos) << output;
  const std::uint64_t acknowledged = std::stoull(output.substr(line + 13));
  CountingStateMachine state;
  JournalSequencer sequencer(Options());
  const Status recovered = sequencer.Recover(state);
  ASSERT_TRUE(recovered.ok()) << recovered.message();
  EXPECT_GE(state.count(), acknowledged);
  EXPECT_LE(state.count(), acknowledged + 1);
}

// A sync of pages that an earlier sync has failed to write succeeds, and writes nothing.
TEST_F(JournalFailureTest, AStartWritesTheFramesOfAFailedSyncAgain) {
  if (!CanTrace(directory_.path())) {
    GTEST_SKIP() << kCannotTrace;
  }
  const auto run = [&](const std::string& options) {
    const ChildProcess child = RunDisabledTest(
        "JournalChild.DISABLED_CommitUntilItFails", kDirectoryVariable, directory_.path(),
        {"strace", "-E", kNoLeakCheck, "-f", "-qq", "-s0", "-o", "/dev/stdout", "-P",
         SegmentPath(0), "-e", "trace=pwrite64,fdatasync", "-e", options});
    std::istringstream output(OutputToEnd(child));
    std::vector<std::string> writes;  // each with its length and offset
    for (std::string line; std::getline(output, line);) {
      if (line.contains("pwrite64(")) {
        writes.push_back(line.substr(line.find(',')));
      }
    }
    return writes;
  };
  const std::vector<std::string> failed = run("inject=fdatasync:error=EIO:when=8+");
  const std::vector<std::string> restarted = run("inject=fdatasync:error=EIO:when=2+");
  ASSERT_FALSE(failed.empty() || restarted.empty());
  EXPECT_EQ(restarted.front(), failed.back());
}

INSTANTIATE_TEST_SUITE_P(Calls, FailedCallTest, testing::Values("fdatasync", "pwrite64"));

// Takes snapshots of a log that commits never sync, until strace makes a sync fail.
TEST_F(JournalFailureTest, DISABLED_SnapshotUntilASyncFails) {
  JournalOptions options = Options();
  options.directory = std::getenv(kDirectoryVariable);
  options.sync = SyncPolicy::kNone;
  CountingStateMachine state;
  JournalSequencer sequencer(options);
  ASSERT_TRUE(sequencer.Recover(state).ok());
  for (std::uint64_t number = 1; number <= 10 && !sequencer.storage_failed(); ++number) {
    AppendAndApply(sequencer, state, number, number);
    while (sequencer.snapshot_position() != sequencer.applied_position() &&
           !sequencer.storage_failed()) {
      [[maybe_unused]] const Status may_be_busy = sequencer.TakeSnapshot(state);
      std::this_thread::sleep_for(std::chrono::milliseconds(1));
    }
  }
  while (!sequencer.TakeSnapshot(state).ok()) {  // until the last snapshot has ended
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
  std::printf("snapshot %s: %s\n",
              sequencer.snapshot_position() == sequencer.applied_position() ? "valid" : "discarded",
              sequencer.StorageError().c_str());
  std::fflush(stdout);
}

TEST_F(JournalFailureTest, ASnapshotIsValidOnlyIfItsLogWasSynced) {
  if (!CanTrace(directory_.path())) {
    GTEST_SKIP() << kCannotTrace;
  }
  const ChildProcess child = RunDisabledTest(
      "JournalFailureTest.DISABLED_SnapshotUntilASyncFails", kDirectoryVariable, directory_.path(),
      {"strace", "-E", kNoLeakCheck, "-f", "-qq", "-o", "/dev/null", "-P", SegmentPath(0), "-e",
       "trace=fdatasync", "-e", "inject=fdatasync:error=EIO:when=3+"});
  EXPECT_THAT(OutputToEnd(child),
              HasSubstr("snapshot discarded: " + SegmentPath(0) + ": fdatasync"));
}

class FullDiskTest : public JournalTest {
 protected:
  void SetUp() override {
    if (mount("tmpfs", directory_.path().c_str(), "tmpfs", 0, "size=1m") != 0) {
      GTEST_SKIP() << "only root may mount the small file system that this test fills";
    }
    mounted_ = true;
  }
  void TearDown() override {
    if (mounted_) {
      umount2(directory_.path().c_str(), MNT_DETACH);
    }
  }

 private:
  bool mounted_ = false;
};

TEST_F(FullDiskTest, AppendsAreRejectedWithAReasonAndResumeWhenSpaceIsFreed) {
  const std::string filler = directory_.path() + "/filler";
  WriteWholeFile(filler, std::vector<std::byte>(500'000));
  std::uint64_t acknowledged = 0;
  std::uint64_t digest = 0;
  {
    CountingStateMachine state;
    JournalSequencer sequencer(Options());
    ASSERT_TRUE(sequencer.Recover(state).ok());
    for (;;) {
      const auto appended = sequencer.Append(MakeEntry(acknowledged + 1, 900));
      if (appended) {
        ASSERT_EQ(sequencer.Commit(), 1U);
        ASSERT_EQ(sequencer.ApplyCommitted(state, 1), 1U);
        ++acknowledged;
      } else if (appended.error() == AppendError::kStorageFailed) {
        break;
      } else {
        std::this_thread::yield();
      }
    }
    EXPECT_GT(acknowledged, 100U);
    EXPECT_TRUE(sequencer.storage_failed());
    EXPECT_THAT(sequencer.StorageError(), AllOf(HasSubstr("disk full"), HasSubstr(LogDirectory()),
                                                HasSubstr("No space left on device")));
    EXPECT_EQ(sequencer.Commit(), 0U);
    // There is space again: the journal must notice on its own.
    ASSERT_TRUE(RemoveFile(filler).ok());
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(30);
    while (sequencer.storage_failed()) {
      ASSERT_LT(std::chrono::steady_clock::now(), deadline);
      std::this_thread::yield();
    }
    EXPECT_EQ(sequencer.StorageError(), "");
    AppendAndApply(sequencer, state, acknowledged + 1, acknowledged + 20, 900);
    acknowledged += 20;
    digest = state.Digest();
  }
  CountingStateMachine state;
  JournalSequencer sequencer(Options());
  const Status recovered = sequencer.Recover(state);
  ASSERT_TRUE(recovered.ok()) << recovered.message();
  EXPECT_EQ(state.count(), acknowledged);
  EXPECT_EQ(state.Digest(), digest);
}

}  // namespace
}  // namespace lockstep
