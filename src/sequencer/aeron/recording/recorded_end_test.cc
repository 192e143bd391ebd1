#include "sequencer/aeron/recording/recorded_end.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <string>

#include "sequencer/aeron/recording/log_base.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

class RecordedEndTest : public ::testing::Test {
 protected:
  RecordedEndTest() { std::filesystem::create_directories(directory_.Path("archive")); }

  // Writes a file of the archive with frames of these lengths, followed by zeros.
  void Write(const std::string& name, std::initializer_list<std::int32_t> lengths) const {
    std::string text(4'096, '\0');
    std::size_t at = 0;
    for (const std::int32_t length : lengths) {
      text.replace(at, sizeof(length), reinterpret_cast<const char*>(&length), sizeof(length));
      at += static_cast<std::size_t>((length + 31) / 32 * 32);
    }
    std::ofstream(directory_.Path("archive/") + name) << text;
  }

  const TemporaryDirectory directory_;
};

TEST_F(RecordedEndTest, IsAfterTheLastFrameOfTheLastFile) {
  EXPECT_EQ(RecordedEnd(directory_.path()), 0);
  Write("0-0.rec", {4'096});
  Write("0-4096.rec", {100, 64, 33});
  Write("1-0.rec", {1'000});
  std::ofstream(directory_.Path("archive/archive.catalog")) << "no frames";
  EXPECT_EQ(RecordedEnd(directory_.path()), 4'096 + 128 + 64 + 64);
  ASSERT_TRUE(WriteLogBase(directory_.path(), 1'000'000).ok());
  EXPECT_EQ(RecordedEnd(directory_.path()), 1'000'000 + 4'096 + 128 + 64 + 64);
  std::filesystem::remove_all(directory_.Path("archive"));
  EXPECT_EQ(RecordedEnd(directory_.path()), 1'000'000) << "a node whose disk was lost";
}

}  // namespace
}  // namespace lockstep
