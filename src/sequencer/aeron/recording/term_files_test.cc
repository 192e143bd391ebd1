#include "sequencer/aeron/recording/term_files.h"

#include <gtest/gtest.h>

#include <array>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <ios>
#include <string>
#include <vector>

#include "base/status.h"
#include "sequencer/aeron/recording/open_recordings.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

class RecordingLogTest : public ::testing::Test {
 protected:
  void AddTerm(std::int64_t term, std::int64_t base) { Add({0, term, base, -1, 0, 0, 0, 0}); }
  void AddSnapshot(std::int64_t term, std::int64_t position, std::int64_t first_recording) {
    constexpr std::int64_t kSnapshot = std::int64_t{1} << 32U;
    Add({first_recording, term, 0, position, 0, kSnapshot, 0, 0});
    Add({first_recording + 1, term, 0, position, 0, kSnapshot | UINT32_MAX, 0, 0});
  }
  Result<RecordingLog> Read() const { return RecordingLog::Read(directory_.path()); }
  [[nodiscard]] std::string path() const { return directory_.path() + "/cluster/recording.log"; }

 private:
  void Add(const std::array<std::int64_t, 8>& entry) {
    std::filesystem::create_directories(directory_.path() + "/cluster");
    std::ofstream(path(), std::ios::app | std::ios::binary)
        .write(reinterpret_cast<const char*>(entry.data()), sizeof(entry));
  }

  const TemporaryDirectory directory_;
};

TEST_F(RecordingLogTest, StartDropsSnapshotsThatLackARecording) {
  AddTerm(0, 0);
  for (std::int64_t i = 0; i < 100; ++i) {
    AddSnapshot(0, 32 * (i + 1), 2 * i + 1);
  }
  const std::vector<RecordingExtent> recordings = {
      {.id = 198, .end = 64}, {.id = 199, .end = 64}, {.id = 200, .end = 64}};
  ASSERT_TRUE(Read()->FitTo(4'096, recordings).ok());
  EXPECT_EQ(std::filesystem::file_size(path()), 3U * 64);
  EXPECT_EQ(Read()->SnapshotRecordings(),
            (std::vector<SnapshotRecording>{{.position = 3'200, .id = 199},
                                            {.position = 3'200, .id = 200}}));
}

TEST_F(RecordingLogTest, OnlyTermsOfAPurgedLogMayBeMissing) {
  AddTerm(7, 1'024);
  AddTerm(8, 2'048);
  EXPECT_EQ(Read()->last_term(), 8);
  AddTerm(10, 4'096);
  EXPECT_EQ(Read().error().code(), StatusCode::kCorruption);
  std::filesystem::remove(path());
  AddTerm(7, 0);
  EXPECT_EQ(Read().error().code(), StatusCode::kCorruption);
}

}  // namespace
}  // namespace lockstep
