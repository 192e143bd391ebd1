// `lockstep bench` and `lockstep capacity` run lockstep-tools, which a server may not have
// installed.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <string>

#include "testing/support/run_lockstep.h"
#include "testing/support/temporary_directory.h"

namespace lockstep::testing_system {
namespace {

using ::testing::HasSubstr;

TEST(ToolsTest, BenchForwardsArgumentsAndExitCode) {
  const TemporaryDirectory directory;
  const Finished help = RunLockstep({"bench", "cluster", "--help"});
  EXPECT_EQ(help.exit_code, 0);
  EXPECT_THAT(help.output, HasSubstr("--parts"));
  EXPECT_EQ(RunLockstep({"bench", "engine", "--no-such-option"}).exit_code, 2);
  // This benchmark then starts `lockstep` itself as a server.
  const Finished measured = RunLockstep({"bench", "sbe", "--json", "--rates", "100", "--seconds",
                                         "1", "--warm-up", "0.1", "--dir", directory.path()});
  EXPECT_EQ(measured.exit_code, 0) << measured.output;
  EXPECT_THAT(measured.output, HasSubstr("round_trip"));
  EXPECT_THAT(measured.output, HasSubstr("p99_to_echo"));
}

TEST(ToolsTest, FixBenchGetsEveryReportLiveAndResent) {
  const TemporaryDirectory directory;
  const Finished measured =
      RunLockstep({"bench", "fix", "--parts=cpu,latency,rate", "--rounds=1", "--orders=4000",
                   "--seconds=0.1", "--warm-up=0", "--dir", directory.path()});
  EXPECT_EQ(measured.exit_code, 0) << measured.output;
  EXPECT_THAT(measured.output, HasSubstr("FIX / SBE"));
  EXPECT_THAT(measured.output, HasSubstr("resent reports a second"));
}

TEST(ToolsTest, ClusterFloodEndsWithEveryOrderStored) {
  const TemporaryDirectory directory;
  const Finished measured =
      RunLockstep({"bench", "cluster", "--program", Executable(), "--members=1", "--trades",
                   "--orders=2000", "--warm-up-seconds=0.1", "--seconds=0", "--idle-seconds=0",
                   "--no-restarts", "--dir", directory.path()});
  EXPECT_EQ(measured.exit_code, 0) << measured.output;
  EXPECT_THAT(measured.output, HasSubstr("history had stored 2000 orders"));
  EXPECT_THAT(measured.output, HasSubstr("; 0 rejected"));
}

TEST(ToolsTest, ReferenceWorkloadIsAcceptedAndStored) {
  const TemporaryDirectory directory;
  const Finished measured =
      RunLockstep({"bench", "reference", "--members=1", "--accounts=20", "--seconds=0.2",
                   "--flood-seconds=0.1", "--no-echo", "--dir", directory.path()});
  EXPECT_EQ(measured.exit_code, 0) << measured.output;
  EXPECT_THAT(measured.output, ::testing::ContainsRegex("warm-up: [^;]*; (39..|4000) accepted"));
  EXPECT_THAT(measured.output, HasSubstr("flood: "));
  EXPECT_THAT(measured.output, ::testing::ContainsRegex("readers: [1-9][^;]*; [^;]*; 0 failure"));
}

TEST(ToolsTest, ClusterBenchmarksRunTheGivenProgram) {
  const TemporaryDirectory directory;
  for (const char* const name : {"cluster", "failover", "endurance"}) {
    const Finished failed =
        RunLockstep({"bench", name, "--program", "/bin/false", "--dir", directory.path()});
    EXPECT_EQ(failed.exit_code, 1) << name;
    EXPECT_THAT(failed.output, HasSubstr("exited before it was ready")) << name;
  }
  const Finished refused =
      RunLockstep({"bench", "cluster", "--program", Executable(), "--parts", "echo"});
  EXPECT_EQ(refused.exit_code, 1);
  EXPECT_THAT(refused.output, HasSubstr("--program works only with --parts orders"));
}

TEST(ToolsTest, ReportsThatTheToolsAreMissing) {
  const TemporaryDirectory directory;
  const std::string server = directory.Path("lockstep");
  std::filesystem::copy_file(Executable(), server);
  for (const char* const command : {"bench", "capacity"}) {
    const Finished failed = RunProgram(server, {command});
    EXPECT_EQ(failed.exit_code, 1) << command;
    EXPECT_THAT(failed.output, HasSubstr("need " + directory.Path("lockstep-tools")));
  }
}

}  // namespace
}  // namespace lockstep::testing_system
