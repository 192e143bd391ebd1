// `lockstep bench` and `lockstep capacity` start lockstep-tools, which a server may be without.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <string>

#include "testing/support/run_lockstep.h"
#include "testing/support/temporary_directory.h"

namespace lockstep::testing_system {
namespace {

using ::testing::HasSubstr;

TEST(ToolsTest, BenchGetsItsArgumentsAndGivesItsExitCode) {
  const TemporaryDirectory directory;
  const Finished help = RunLockstep({"bench", "cluster", "--help"});
  EXPECT_EQ(help.exit_code, 0);
  EXPECT_THAT(help.output, HasSubstr("--parts"));
  EXPECT_EQ(RunLockstep({"bench", "engine", "--no-such-option"}).exit_code, 2);
  // This benchmark starts the server in turn.
  const Finished measured = RunLockstep(
      {"bench", "sbe", "--json", "--rates", "100", "--seconds", "1", "--dir", directory.path()});
  EXPECT_EQ(measured.exit_code, 0) << measured.output;
  EXPECT_THAT(measured.output, HasSubstr("round_trip"));
}

TEST(ToolsTest, AServerWithoutThemSaysWhatIsMissing) {
  const TemporaryDirectory directory;
  const std::string server = directory.Path("lockstep");
  std::filesystem::copy_file(Executable(), server);
  for (const char* const command : {"bench", "capacity"}) {
    const Finished refused = RunProgram(server, {command});
    EXPECT_EQ(refused.exit_code, 1) << command;
    EXPECT_THAT(refused.output, HasSubstr("need " + directory.Path("lockstep-tools")));
  }
}

}  // namespace
}  // namespace lockstep::testing_system
