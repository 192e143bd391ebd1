// A recorder is killed repeatedly at random moments. The next one must find only complete entries,
// each exactly once.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <random>
#include <thread>

#include "protocol/rules.h"
#include "testing/history_recording/history_comparison.h"
#include "testing/history_recording/history_market.h"
#include "testing/history_recording/recording_fixture.h"
#include "testing/support/disabled_test.h"

namespace lockstep {
namespace {

constexpr const char* kDirectoryVariable = "LOCKSTEP_HISTORY_DIRECTORY";
constexpr std::uint64_t kSeed = 31;
constexpr int kEntries = 1'500;

// Every process applies the same entries.
void ApplyEntry(HistoryMarket& market) { market.ApplyRandomEntry(12); }

// Replays from the first entry, as if the log still contained it, and records until it is killed.
TEST(RecordingChild, DISABLED_RecordsUntilItIsKilled) {
  const char* directory = std::getenv(kDirectoryVariable);
  ASSERT_NE(directory, nullptr);
  HistoryMarket market(kSeed);
  HistoryOptions options;
  options.directory = std::string(directory) + "/history";
  options.rules = [] { return kNewestRules; };
  options.backlog.memory_bytes = 50'000;  // small, so that the test includes the spool file
  options.rows_per_file = 400;            // mixes row files with batches that use the WAL
  auto recorder = HistoryRecorder::Open(options, market.Attach());
  ASSERT_TRUE(recorder.has_value()) << recorder.error().message();
  std::filesystem::create_directory(std::string(directory) + "/running");
  (*recorder)->Start();
  market.SetUp();
  for (int i = 0; i < kEntries; ++i) {
    ApplyEntry(market);
    // These cause small writes between the large ones.
    (*recorder)->AskStored(market.position(), [](const HistoryView&) {});
  }
  while (true) {
    std::this_thread::sleep_for(std::chrono::seconds(1));
  }
}

class KillTest : public RecordingFixture {};

TEST_F(KillTest, EntriesAreStoredCompletelyAndOnce) {
  HistoryMarket all(kSeed);
  all.SetUp();
  std::vector<LoggedEntry> log;
  for (int i = 0; i < kEntries; ++i) {
    ApplyEntry(all);
  }
  std::mt19937_64 random(std::random_device{}());
  const std::string running = directory() + "/running";
  std::int64_t last_position = 0;
  int seen_in_the_middle = 0;
  for (int run = 0; run < 12; ++run) {
    {
      const ChildProcess child = testing_support::RunDisabledTest(
          "RecordingChild.DISABLED_RecordsUntilItIsKilled", kDirectoryVariable, directory());
      const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(60);
      while (!std::filesystem::exists(running)) {
        ASSERT_LT(std::chrono::steady_clock::now(), deadline);
        std::this_thread::yield();
      }
      std::this_thread::sleep_for(std::chrono::microseconds(random() % 60'000));
    }
    std::filesystem::remove(running);
    // The store must contain exactly what happened up to the stored position.
    HistoryMarket until(kSeed);
    HistoryMarket ring(1);
    auto recorder = Open(ring);
    const std::int64_t stored = recorder->stored_position();
    EXPECT_GE(stored, last_position);
    last_position = stored;
    for (const LoggedEntry& entry : all.entries()) {
      if (entry.position <= stored) {
        until.Replay(std::span(&entry, 1));
      }
    }
    EXPECT_TRUE(stored == 0 || until.position() == stored) << "not the end of an entry";
    seen_in_the_middle += stored > 0 && stored < all.position() ? 1 : 0;
    QueryAndWait(*recorder, stored, [&](const HistoryView& view) {
      ExpectSameRows(view, until.naive());
      ExpectSameCandles(view, until.naive(), until.now_ns());
    });
  }
  RecordProperty("runs_killed_midway", seen_in_the_middle);
  // The rest comes from the log.
  HistoryMarket last(1);
  auto recorder = Open(last);
  last.Replay(all.entries());
  recorder->Recovered(last.position());
  QueryAndWait(*recorder, last.position(), [&](const HistoryView& view) {
    ExpectSameRows(view, all.naive());
    ExpectSameCandles(view, all.naive(), all.now_ns());
  });
  EXPECT_THAT(Warnings(), ::testing::IsEmpty());
}

}  // namespace
}  // namespace lockstep
