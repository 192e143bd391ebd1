// Some errors stop RocksDB from writing until it is reopened; here, its log hits the file size
// limit. History must reopen the database and continue, while the market runs and clients query it.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/resource.h>

#include <chrono>
#include <csignal>
#include <cstdint>
#include <filesystem>
#include <string>
#include <thread>

#include "testing/history_recording/history_comparison.h"
#include "testing/history_recording/history_market.h"
#include "testing/history_recording/recording_fixture.h"

namespace lockstep {
namespace {

using ::testing::HasSubstr;

class ReopeningTest : public RecordingFixture {
 protected:
  void SetUp() override {
    old_handler_ = std::signal(SIGXFSZ, SIG_IGN);
    getrlimit(RLIMIT_FSIZE, &old_limit_);
  }
  void TearDown() override {
    Unlimit();
    std::signal(SIGXFSZ, old_handler_);
  }

  // Runs the market until history hits the limit, slowly enough that the spool file stays below it.
  void LimitUntilItFails(HistoryRecorder& recorder, HistoryMarket& market) const {
    constexpr rlim_t kMaxFileBytes = 200'000;
    rlimit limit = old_limit_;
    limit.rlim_cur = kMaxFileBytes;
    ASSERT_EQ(setrlimit(RLIMIT_FSIZE, &limit), 0);
    while (recorder.Problem().ok()) {
      market.ApplyRandomEntry(20);
      QueryAndWait(recorder, market.position(), [](const HistoryView&) {});
    }
  }
  void Unlimit() const { setrlimit(RLIMIT_FSIZE, &old_limit_); }

  template <class Condition>
  static void Await(Condition condition) {
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(60);
    while (!condition()) {
      ASSERT_LT(std::chrono::steady_clock::now(), deadline);
      std::this_thread::sleep_for(std::chrono::milliseconds(1));
    }
  }

  static void ExpectAll(HistoryRecorder& recorder, const HistoryMarket& market) {
    QueryAndWait(recorder, market.position(), [&](const HistoryView& view) {
      ExpectSameRows(view, market.naive());
      ExpectSameCandles(view, market.naive(), market.now_ns());
    });
  }

 private:
  rlimit old_limit_{};
  void (*old_handler_)(int) = nullptr;
};

TEST_F(ReopeningTest, ResumesWhenTheLimitIsLifted) {
  HistoryMarket market(61);
  auto recorder = Open(market);
  market.SetUp();
  market.Lead();
  for (int round = 0; round < 3; ++round) {
    LimitUntilItFails(*recorder, market);
    Unlimit();
    market.ApplyRandomEntry(20);
    Await([&] { return recorder->Problem().ok(); });
    ExpectAll(*recorder, market);
    Await([&] { return recorder->MakeDurable(market.position()).value_or(false); });
  }
  EXPECT_THAT(Warnings(), HasSubstr("writes have resumed"));
}

// An empty list would tell users that their trades never happened.
TEST_F(ReopeningTest, QueriesReturnUnavailableWhileTheStoreIsClosed) {
  HistoryMarket market(62);
  const HistoryOptions options = Options();
  auto recorder = Open(market, options);
  market.SetUp();
  market.Lead();
  for (int i = 0; i < 20; ++i) {
    market.ApplyRandomEntry(20);
  }
  LimitUntilItFails(*recorder, market);
  const std::string current = options.directory + "/CURRENT";
  std::filesystem::rename(current, directory() + "/aside");
  Unlimit();
  const std::uint64_t errors = recorder->GetSummary().write_errors;
  Await([&] { return recorder->GetSummary().write_errors > errors; });
  QueryAndWait(*recorder, 1, [](const HistoryView& view) {
    EXPECT_TRUE(view.Trades(SymbolId(1), {}).empty());
    EXPECT_EQ(view.status().code(), StatusCode::kUnavailable) << view.status().message();
  });
  EXPECT_EQ(recorder->CopyTo(directory() + "/copy").code(), StatusCode::kUnavailable);
  Await([&] { return recorder->Damage().code() == StatusCode::kCorruption; });
  EXPECT_FALSE(std::filesystem::exists(current)) << "an empty store replaced it";
  std::filesystem::rename(directory() + "/aside", current);
  Await([&] { return recorder->Problem().ok(); });
  EXPECT_TRUE(recorder->Damage().ok());
  ExpectAll(*recorder, market);
}

TEST_F(ReopeningTest, AFullSpoolDoesNotHideALostFile) {
  HistoryMarket market(64);
  HistoryOptions options = Options();
  options.backlog = {.memory_bytes = 1'000'000, .spool_limit_bytes = 1};
  auto recorder = Open(market, options);
  market.SetUp();
  market.Lead();
  LimitUntilItFails(*recorder, market);
  std::filesystem::remove(options.directory + "/CURRENT");
  while (!Warnings().contains("recording stops")) {
    market.ApplyRandomEntry(20);
  }
  Unlimit();
  Await([&] { return recorder->Damage().code() == StatusCode::kCorruption; });
}

// A disk may lose data after it has accepted a write. Later rows would then leave a gap.
TEST_F(ReopeningTest, RowsLostByTheDiskAreRestoredFromTheLog) {
  HistoryMarket market(63);
  const HistoryOptions options = Options();
  std::int64_t stored = 0;
  {
    auto recorder = Open(market, options);
    market.SetUp();
    market.Lead();
    LimitUntilItFails(*recorder, market);
    stored = recorder->stored_position();
    for (const auto& file : std::filesystem::directory_iterator(options.directory)) {
      if (file.path().extension() == ".log") {
        std::filesystem::resize_file(file, file.file_size() / 2);
      }
    }
    Unlimit();
    Await([&] { return recorder->stored_position() < stored; });
    market.ApplyRandomEntry(20);
    QueryAndWait(*recorder, market.position(), [](const HistoryView& view) {
      EXPECT_EQ(view.status().code(), StatusCode::kUnavailable);
    });
    EXPECT_LT(recorder->stored_position(), stored);
    EXPECT_FALSE(recorder->MakeDurable(market.position()).has_value());
    EXPECT_THAT(Warnings(), HasSubstr("recording stops"));
  }
  HistoryMarket after(1);
  auto recorder = Open(after, options);
  EXPECT_LT(recorder->stored_position(), stored);
  after.Replay(market.entries());
  recorder->Recovered(after.position());
  ExpectAll(*recorder, market);
}

}  // namespace
}  // namespace lockstep
