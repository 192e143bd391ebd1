// The disk of the spool file or the store fills up. Trading must continue, queries must get a
// response, and the missing data must be restored from the log.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sched.h>
#include <sys/mount.h>

#include <chrono>
#include <filesystem>
#include <fstream>
#include <future>
#include <string>
#include <vector>

#include "testing/history_recording/history_comparison.h"
#include "testing/history_recording/history_market.h"
#include "testing/history_recording/recording_fixture.h"

namespace lockstep {
namespace {

using ::testing::HasSubstr;

class FullDiskTest : public RecordingFixture {
 protected:
  void SetUp() override {
    std::filesystem::create_directory(Small());
    if (mount("tmpfs", Small().c_str(), "tmpfs", 0, "size=4m") != 0) {
      GTEST_SKIP() << "only root may mount the small file system that this test fills";
    }
    mounted_ = true;
  }
  void TearDown() override {
    if (mounted_) {
      umount2(Small().c_str(), MNT_DETACH);
    }
  }
  [[nodiscard]] std::string Small() const { return directory() + "/small"; }
  // The store is on the small disk, the spool file is not.
  HistoryOptions StoreOptions() {
    HistoryOptions options = Options();
    options.directory = Small() + "/history";
    options.spool_directory = directory();
    return options;
  }
  void FillAndMakeSpace(HistoryOptions options);

  // Replays the whole log into the existing history, with a working disk.
  void ExpectReplayFillsTheGap(const HistoryOptions& options, const HistoryMarket& before) {
    HistoryMarket after(1);
    auto recorder = Open(after, options);
    after.Replay(before.entries());
    recorder->Recovered(after.position());
    QueryAndWait(*recorder, after.position(),
                 [&](const HistoryView& view) { ExpectSameRows(view, before.naive()); });
    EXPECT_TRUE(recorder->Problem().ok());
  }

  // Frees enough space for RocksDB to resume writing.
  void MakeSpace() const {
    ASSERT_EQ(mount("tmpfs", Small().c_str(), "tmpfs", MS_REMOUNT, "size=512m"), 0);
  }
  // Fills the disk and waits until the recorder has failed.
  void FillUntilItFails(HistoryRecorder& recorder, HistoryMarket& market) const {
    QueryAndWait(recorder, market.position(), [](const HistoryView&) {});
    std::ofstream file(Small() + "/filler", std::ios::binary);
    const std::vector<char> block(4'096);
    while (file.write(block.data(), static_cast<std::streamsize>(block.size())).flush()) {
    }
    // Wait for each entry: the tests compare all rows, so there must not be too many.
    while (recorder.Problem().ok()) {
      market.ApplyRandomEntry(20);
      QueryAndWait(recorder, market.position(), [](const HistoryView&) {});
    }
  }

  template <class Condition>
  static void Await(Condition condition) {
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(60);
    while (!condition()) {
      ASSERT_LT(std::chrono::steady_clock::now(), deadline);
      sched_yield();
    }
  }

 private:
  bool mounted_ = false;
};

TEST_F(FullDiskTest, AFullSpoolDiskStopsRecordingUntilRestart) {
  HistoryMarket market(41, std::size_t{1} << 19U);
  HistoryOptions options = Options();
  options.spool_directory = Small();
  options.backlog = {.memory_bytes = 100'000,
                     .spool_limit_bytes = std::int64_t{1} << 30U,
                     .spool_reserve_bytes = 0};
  std::int64_t stored = 0;
  {
    auto recorder = Open(market, options);
    market.SetUp();
    market.Lead();
    std::promise<void> resume;
    recorder->Ask(0, [&](const HistoryView&) { resume.get_future().wait(); });
    while (recorder->Problem().ok()) {
      market.ApplyRandomEntry(20);
    }
    for (int i = 0; i < 100; ++i) {
      market.ApplyRandomEntry(20);
    }
    AwaitRead(*recorder, market.position());
    EXPECT_EQ(market.stalls(), 0);
    resume.set_value();
    // Everything before the gap is stored. A query about later entries gets the reason for the gap.
    QueryAndWait(*recorder, market.position(), [](const HistoryView& view) {
      EXPECT_EQ(view.status().code(), StatusCode::kUnavailable);
      EXPECT_THAT(view.status().message(), HasSubstr("events.spool"));
    });
    EXPECT_THAT(Warnings(), HasSubstr("recording stops"));
    stored = recorder->stored_position();
    EXPECT_GT(stored, 0);
    EXPECT_LT(stored, market.position());
    EXPECT_TRUE(*recorder->MakeDurable(0));
    EXPECT_FALSE(recorder->MakeDurable(market.position()).has_value());
  }
  ExpectReplayFillsTheGap(options, market);
}

void FullDiskTest::FillAndMakeSpace(HistoryOptions options) {
  HistoryMarket market(42);
  options.backlog.memory_bytes = 1'000'000;
  auto recorder = Open(market, options);
  market.SetUp();
  market.Lead();
  FillUntilItFails(*recorder, market);
  EXPECT_GT(recorder->GetSummary().write_errors, 0U);
  EXPECT_THAT(Warnings(), HasSubstr("cannot write, retrying"));
  for (int i = 0; i < 50; ++i) {
    market.ApplyRandomEntry(20);
  }
  EXPECT_EQ(market.stalls(), 0);
  QueryAndWait(*recorder, market.position(), [](const HistoryView& view) {
    EXPECT_EQ(view.status().code(), StatusCode::kUnavailable);
    EXPECT_THAT(view.status().message(), HasSubstr("No space left"));
  });
  MakeSpace();
  Await([&] { return recorder->Problem().ok(); });
  QueryAndWait(*recorder, market.position(),
               [&](const HistoryView& view) { ExpectSameRows(view, market.naive()); });
  EXPECT_THAT(Warnings(), HasSubstr("writes have resumed"));
  Await([&] { return recorder->MakeDurable(market.position()).value_or(false); });
}

TEST_F(FullDiskTest, AFailedStoreWriteIsRetriedUntilThereIsSpace) {
  FillAndMakeSpace(StoreOptions());
}

// Right after startup, all rows are in files. RocksDB's own recovery then leaves its log writer in
// the failed state, which aborts the process on the next write.
TEST_F(FullDiskTest, AStoreRecoversFromAFullDiskBeforeItsFirstWrite) {
  HistoryMarket first(44);
  const HistoryOptions options = StoreOptions();
  {
    auto recorder = Open(first, options);
    first.SetUp();
    first.Lead();
  }
  HistoryMarket market(45);
  auto recorder = Open(market, options);
  market.Replay(first.entries());
  recorder->Recovered(market.position());
  market.Lead();
  FillUntilItFails(*recorder, market);
  MakeSpace();
  Await([&] { return recorder->Problem().ok(); });
  QueryAndWait(*recorder, market.position(),
               [&](const HistoryView& view) { ExpectSameRows(view, market.naive()); });
  Await([&] { return recorder->MakeDurable(market.position()).value_or(false); });
}

TEST_F(FullDiskTest, AFailedRowFileIsRetriedUntilThereIsSpace) {
  HistoryOptions options = StoreOptions();
  options.rows_per_file = 1;
  FillAndMakeSpace(options);
}

TEST_F(FullDiskTest, AFullDiskDoesNotBlockShutdown) {
  HistoryMarket market(43);
  const HistoryOptions options = StoreOptions();
  {
    auto recorder = Open(market, options);
    market.SetUp();
    market.Lead();
    FillUntilItFails(*recorder, market);
    recorder->Stop();
    EXPECT_LT(recorder->stored_position(), market.position());
  }
  MakeSpace();
  ExpectReplayFillsTheGap(options, market);
}

}  // namespace
}  // namespace lockstep
