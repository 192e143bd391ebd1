#include "apps/common/command_error.h"

#include <gtest/gtest.h>

#include "base/exit_codes.h"
#include "base/status.h"

namespace lockstep {
namespace {

TEST(CommandErrorTest, PrintsTheErrorAndReturnsItsExitCode) {
  ::testing::internal::CaptureStderr();
  EXPECT_EQ(FailCommand("admin", Status(StatusCode::kInvalidArgument, "no key")), kExitBadInput);
  EXPECT_EQ(::testing::internal::GetCapturedStderr(), "admin: no key\n");
}

}  // namespace
}  // namespace lockstep
