#include "sequencer/aeron/recording/log_base.h"

#include <gtest/gtest.h>

#include <fstream>

#include "base/os/data_directory.h"
#include "base/status.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

class LogBaseTest : public ::testing::Test {
 protected:
  const TemporaryDirectory directory_;
};

TEST_F(LogBaseTest, IsZeroWithoutAFileAndRoundTrips) {
  EXPECT_EQ(ReadLogBase(directory_.path()), 0);
  ASSERT_TRUE(WriteLogBase(directory_.path(), 12'345'678'901).ok());
  EXPECT_EQ(ReadLogBase(directory_.path()), 12'345'678'901);
}

TEST_F(LogBaseTest, RejectsMalformedContents) {
  for (const char* text : {"", "\n", "12", "-12\n", "12 \n", "12\n3\n", "99999999999999999999\n"}) {
    std::ofstream(directory_.Path("") + data_part::kLogBase.name) << text;
    const auto read = ReadLogBase(directory_.path());
    ASSERT_FALSE(read) << "'" << text << "'";
    EXPECT_EQ(read.error().code(), StatusCode::kCorruption);
  }
}

}  // namespace
}  // namespace lockstep
