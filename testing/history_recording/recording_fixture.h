// A temporary directory for history, recorders that use it, and their warnings.
#pragma once

#include <gtest/gtest.h>
#include <sched.h>

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "history/history_recorder.h"
#include "protocol/rules.h"
#include "testing/history_recording/history_market.h"
#include "testing/support/temporary_directory.h"
#include "testing/support/warning_collector.h"

namespace lockstep {

class RecordingFixture : public ::testing::Test {
 protected:
  [[nodiscard]] const std::string& directory() const { return directory_.path(); }
  HistoryOptions Options() {
    HistoryOptions options;
    options.directory = directory_.Path("history");
    options.rules = [] { return kNewestRules; };
    options.warn = [this](std::string_view warning) { warnings_.Add(warning); };
    return options;
  }
  std::string Warnings() { return warnings_.Text(); }

  static std::unique_ptr<HistoryRecorder> OpenOnly(HistoryMarket& market,
                                                   const HistoryOptions& options) {
    auto recorder = HistoryRecorder::Open(options, market.Attach());
    EXPECT_TRUE(recorder.has_value()) << recorder.error().message();
    return recorder ? std::move(*recorder) : nullptr;
  }
  static std::unique_ptr<HistoryRecorder> Open(HistoryMarket& market,
                                               const HistoryOptions& options) {
    auto recorder = OpenOnly(market, options);
    recorder->Start();
    return recorder;
  }
  std::unique_ptr<HistoryRecorder> Open(HistoryMarket& market) { return Open(market, Options()); }

  // Waits until the recorder has read the ring up to `position`.
  static void AwaitRead(const HistoryRecorder& recorder, std::int64_t position) {
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(60);
    while (recorder.GetSummary().seen_position < position) {
      ASSERT_LT(std::chrono::steady_clock::now(), deadline);
      sched_yield();
    }
  }

 private:
  const TemporaryDirectory directory_;
  testing_support::WarningCollector warnings_;
};

}  // namespace lockstep
