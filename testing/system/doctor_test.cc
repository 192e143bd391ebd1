// The checks an operator runs before a machine goes live: lockstep doctor, capacity and --version.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <string>
#include <vector>

#include "apps/capacity/figures_for_test.h"
#include "apps/capacity/machine_figures.h"
#include "testing/launch/local_port.h"
#include "testing/system/system_fixture.h"

namespace lockstep::testing_system {
namespace {

using testing::AllOf;
using testing::ContainsRegex;
using ::testing::HasSubstr;
using testing::Not;

class DoctorTest : public SystemTest {
 protected:
  void SetUp() override {
    const auto ports = ChooseLocalPorts(2);
    ASSERT_TRUE(ports);
    http_ = "127.0.0.1:" + std::to_string((*ports)[0]);
    sbe_ = "127.0.0.1:" + std::to_string((*ports)[1]);
    Write("[exchange]\nlisten = \"" + http_ + "\"\nsbe = \"" + sbe_ + "\"\ndata = \"" + data() +
          "\"\n");
  }
  void Write(const std::string& more) const { std::ofstream(settings_, std::ios::app) << more; }

  const std::string settings_ = directory() + "/exchange.toml";
  std::string http_;
  std::string sbe_;
};

TEST_F(DoctorTest, ReportsWhetherAnExchangeCanStart) {
  const Finished before = RunLockstep({"doctor", "--config", settings_});
  EXPECT_EQ(before.exit_code, 0) << before.output;
  EXPECT_THAT(before.output, AllOf(HasSubstr("a synced write takes"), HasSubstr("is free"),
                                   Not(HasSubstr("FAULT"))));

  const auto exchange = StartExchange({"--listen", http_, "--sbe", sbe_});
  ASSERT_NE(exchange, nullptr);
  const Finished meanwhile = RunLockstep({"doctor", "--config", settings_});
  EXPECT_EQ(meanwhile.exit_code, 1);
  EXPECT_THAT(meanwhile.output, ContainsRegex("FAULT +ports +TCP 127.0.0.1:[0-9]+: Address "
                                              "already in use. Is the exchange already running"));
}

TEST_F(DoctorTest, ReportsCertificateErrors) {
  Write("[tls]\ncertificate = \"/none/chain.pem\"\nkey = \"/none/key.pem\"\n");
  const Finished checked = RunLockstep({"doctor", "--config", settings_});
  EXPECT_EQ(checked.exit_code, 1);
  EXPECT_THAT(checked.output, ContainsRegex("FAULT +certificate +.*/none/chain.pem"));
}

TEST_F(DoctorTest, RejectsInvalidOrMissingSettings) {
  Write("[journal]\nsnyc = \"none\"\n");
  EXPECT_EQ(RunLockstep({"doctor", "--config", settings_}).exit_code, 2);
  EXPECT_EQ(RunLockstep({"doctor"}).exit_code, 2);
}

#if !defined(LOCKSTEP_SANITIZE_ADDRESS)  // ASan builds have no `capacity`
// `testing/deploy/capacity_test.py` takes real measurements; here the figures come from a file.
TEST_F(DoctorTest, CapacityIsComputedFromAFiguresFile) {
  const std::string path = directory() + "/figures.json";
  std::ofstream(path) << ToJson(RoundFigures());
  const Finished small = RunLockstep({"capacity", "--figures", path});
  EXPECT_EQ(small.exit_code, 0) << small.output;
  EXPECT_THAT(small.output, AllOf(HasSubstr("1 cluster of 3\n"), ContainsRegex("\nnode +3 "),
                                  HasSubstr("max_accounts = 262144")));
  const Finished large =
      RunLockstep({"capacity", "--figures", path, "--accounts", "100000000", "--orders", "1000000",
                   "--symbols", "10000", "--subscribers", "10000000"});
  EXPECT_THAT(large.output, AllOf(ContainsRegex("\nedge +[1-9]"), HasSubstr("47 clusters of 3")));
  std::ofstream(path) << "{}";
  EXPECT_EQ(RunLockstep({"capacity", "--figures", path}).exit_code, 1);
}
#endif

TEST(Version, NamesTheCommit) {
  EXPECT_THAT(RunLockstep({"--version"}).output,
              testing::MatchesRegex("lockstep [0-9.]+, (commit [0-9a-f]{12}( with changes)?|built "
                                    "without git)\n"));
}

}  // namespace
}  // namespace lockstep::testing_system
