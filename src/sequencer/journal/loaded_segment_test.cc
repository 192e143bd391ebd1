#include "sequencer/journal/loaded_segment.h"

#include <gtest/gtest.h>

#include <cstring>
#include <fstream>
#include <random>
#include <string>

#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

TEST(LoadedSegment, EqualsItsFileWhateverWasLoadedBefore) {
  const TemporaryDirectory directory;
  std::mt19937 random(1);
  LoadedSegment loaded;
  for (int round = 0; round < 60; ++round) {
    SCOPED_TRACE(round);
    Segment segment{};
    segment.path = directory.Path("segment");
    segment.base = 4'096 * round;
    segment.bytes = round % 10 == 0 ? 262'144 : 300'000;
    std::string content(1 + random() % 400'000, '\0');  // shorter or longer than the segment
    for (int count = round % 4; count > 0; --count) {
      content[random() % content.size()] = 'x';
    }
    std::ofstream(segment.path, std::ios::binary) << content;

    ASSERT_TRUE(loaded.Load(segment).ok());
    EXPECT_EQ(loaded.file_bytes(), std::ssize(content));
    content.resize(static_cast<std::size_t>(segment.bytes));
    ASSERT_EQ(loaded.From(segment.base).size(), content.size());
    EXPECT_EQ(std::memcmp(loaded.From(segment.base).data(), content.data(), content.size()), 0);
    EXPECT_EQ(loaded.EndOfData(segment.base) - segment.base,
              static_cast<std::int64_t>(content.rfind('x') + 1));
    EXPECT_EQ(loaded.EndOfData(segment.End()), segment.End());
  }
}

}  // namespace
}  // namespace lockstep
