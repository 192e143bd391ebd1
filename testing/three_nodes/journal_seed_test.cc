// A single-machine exchange becomes a cluster. Trading continues, and clients keep their data.

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <memory>
#include <string>
#include <utility>

#include "testing/launch/local_exchange.h"
#include "testing/support/directories.h"
#include "testing/three_nodes/operations_fixture.h"

namespace lockstep::testing_system {
namespace {

class JournalSeedTest : public OperationsTest {
 protected:
  void SetUp() override { MakeCluster(); }

  // Uses the address of the cluster's first node and the cluster's keys, so that clients find the
  // exchange now and the cluster later.
  void StartExchange() {
    const std::string settings = directory() + "/exchange.toml";
    std::ofstream(settings) << "[exchange]\nkeys = \"" << directory() << "/keys\"\n";
    auto exchange =
        LocalExchange::Start(testing_support::BuildDirectory() + "/lockstep", data(),
                             {"--config", settings, "--listen", cluster().http_address(0), "--sbe",
                              cluster().sbe_address(0)});
    ASSERT_TRUE(exchange) << exchange.error().message();
    exchange_ = std::move(*exchange);
    ReadKeys();
  }

  [[nodiscard]] std::string data() const { return directory() + "/exchange"; }

  std::unique_ptr<LocalExchange> exchange_;
};

TEST_F(JournalSeedTest, ClusterContinuesWhereTheExchangeStopped) {
  StartExchange();
  ASSERT_FALSE(HasFatalFailure());
  StartTraders();
  AwaitAcknowledged(400);
  const std::string seed = directory() + "/seed";
  const std::string make = "seed --from-journal " + data() + " " + seed;
  const Finished running = RunCluster(make);
  EXPECT_EQ(running.exit_code, 1) << running.output;
  EXPECT_TRUE(running.output.contains("another process uses this directory")) << running.output;
  EXPECT_FALSE(std::filesystem::exists(seed)) << "a failed seed must leave no files";
  StopTraders();
  // A node only remembers events of its own log, so the traders must read the earlier ones now.
  LetTradersCatchUp(0);
  // The exchange need not shut down cleanly: seeding reads the log as crash recovery does.
  exchange_->Kill();
  const Finished result = RunCluster(make);
  ASSERT_EQ(result.exit_code, 0) << result.output;
  for (int member = 0; member < kNodes; ++member) {
    const Finished restored =
        RunCluster("restore " + seed + " --config " + cluster().settings_path(member));
    ASSERT_EQ(restored.exit_code, 0) << restored.output;
  }
  StartCluster();
  ASSERT_FALSE(HasFatalFailure());
  StopAndCompare();
  ASSERT_FALSE(HasFailure());
  ResumeTraders();
  AwaitAcknowledged(200);
  // A member without the seed would compute a different state, so it copies the others' data.
  const int lost = Follower(AwaitLeader());
  cluster().Kill(lost);
  std::filesystem::remove_all(cluster().data_directory(lost));
  ASSERT_TRUE(cluster().Start(lost).ok());
  AwaitLine("this node needs a reseed: the cluster's log began at position");
  ASSERT_TRUE(cluster().AwaitReady(lost).ok()) << cluster().Tail();
  StopAndCompare();
  EXPECT_EQ(MetricOf(0, "lockstep_timeline_unreconciled"), 0) << "nothing was lost";
}

}  // namespace
}  // namespace lockstep::testing_system
