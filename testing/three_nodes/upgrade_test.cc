// A rolling upgrade from a released version to this one, under load, while
// `lockstep cluster upgrade --follow` watches. One node rolls back to the old version meanwhile.
// Once the new rules are activated, no node can roll back.

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "base/digest_trail.h"
#include "base/status.h"
#include "recovery/backup/release_mark.h"
#include "testing/launch/local_cluster.h"
#include "testing/launch/local_node.h"
#include "testing/support/directories.h"
#include "testing/support/released_program.h"
#include "testing/support/run_lockstep.h"
#include "testing/three_nodes/sdk_fixture.h"

namespace lockstep::testing_system {
namespace {

using ::testing::HasSubstr;

constexpr double kOrdersPerSecond = 1'000;
constexpr std::int64_t kEndTimeoutMs = 60'000;
// On a busy machine, starting nodes are often silent for longer than the default 150 ms. Each
// resulting election makes the test longer.
constexpr const char* kTimeoutSettings =
    "heartbeat_timeout_ms = 1000\nheartbeat_interval_ms = 100\nelection_timeout_ms = 200\n";

class ClusterUpgradeTest : public ClusterSdkTest {
 protected:
  void SetUp() override {
    const auto program = UnpackRelease("7efe502", directory());
    if (!program) {
      GTEST_SKIP() << program.error().message();
    }
    StartWithAccounts({.executable = released(), .cluster_settings = kTimeoutSettings});
  }

  // Starting nodes use the whole machine, so an election may outlast the default client deadline.
  // The test must know the result of every request.
  [[nodiscard]] sdk::ClientOptions OptionsOf(const Credentials& key) const override {
    sdk::ClientOptions options = ClusterSdkTest::OptionsOf(key);
    options.deadline = std::chrono::minutes(1);
    return options;
  }

  [[nodiscard]] std::string released() const { return directory() + "/program/lockstep"; }
  [[nodiscard]] static std::string CurrentBinary() {
    return testing_support::BuildDirectory() + "/lockstep";
  }

  // Stops the node gracefully and starts the other binary on its data, as an operator would.
  void Replace(int member, const std::string& program) {
    const auto exit_code = cluster().Terminate(member);
    ASSERT_TRUE(exit_code) << exit_code.error().message();
    EXPECT_EQ(*exit_code, 0) << cluster().Tail();
    cluster().SetExecutable(member, program);
    ASSERT_TRUE(cluster().Start(member).ok());
    const Status ready = cluster().AwaitReady(member);
    ASSERT_TRUE(ready.ok()) << ready.message();
    AwaitCaughtUp(member);
    AwaitResponses(500);
    ExpectCommonDigest();
  }

  // Waits for a follower that runs the old binary. A leader that steps down restarts its process,
  // and the released binary reports a failed start if it gets SIGTERM meanwhile.
  int AwaitNextToReplace() {
    int next = -1;
    EXPECT_TRUE(Await([&] {
      for (int member = 0; member < kNodes && next < 0; ++member) {
        const auto status = StatusOf(member);
        const bool is_old =
            status && status->newest_rules == 0 && status->phase == NodePhase::kServing;
        next = is_old && !status->takes_commands && cluster().Leader() ? member : -1;
      }
      return next >= 0;
    })) << cluster().Tail();
    return next;
  }

  // The leader runs the new binary, and member `old` does not.
  void ExpectNoActivationBecauseOf(int old) {
    // On a busy machine, the output may instead name another member that has not responded
    // recently.
    const std::string reason = fmt::format("the program of member {} at ", old);
    Finished refused;
    EXPECT_TRUE(Await([&] {
      refused = RunCluster("upgrade --activate", old);
      return refused.exit_code == 0 || refused.output.contains(reason);
    })) << refused.output;
    EXPECT_EQ(refused.exit_code, 1) << refused.output;
  }

  // Waits until all nodes have reported a digest for the same log position, and compares them.
  void ExpectCommonDigest() {
    ASSERT_TRUE(Await([this] {
      std::vector<std::vector<DigestAt>> trails;
      for (int member = 0; member < kNodes; ++member) {
        const auto status = StatusOf(member);
        trails.push_back(status ? status->digests : std::vector<DigestAt>());
      }
      return std::ranges::any_of(trails[0], [&](const DigestAt& first) {
        return std::ranges::all_of(trails, [&](const auto& trail) {
          const auto same = std::ranges::find(trail, first.position, &DigestAt::position);
          EXPECT_TRUE(same == trail.end() || same->digest == first.digest)
              << "at position " << first.position;
          return same != trail.end();
        });
      });
    })) << cluster().Tail();
  }

  void ExpectNoAlarm() const {
    for (const NodeLine& line : cluster().Lines()) {
      EXPECT_FALSE(line.text.contains("ALARM")) << "node " << line.member << ": " << line.text;
    }
  }

  // A released binary that does not know the log's rules must exit and say why.
  void ExpectRefusal(int member, int exit_code, const std::string& reason) {
    const std::size_t before = cluster().LineCount();
    ASSERT_TRUE(cluster().Start(member).ok());
    const auto ended = cluster().AwaitExit(member);
    ASSERT_TRUE(ended) << ended.error().message();
    EXPECT_EQ(*ended, exit_code);
    const auto lines = cluster().Lines(before);
    EXPECT_TRUE(std::ranges::any_of(lines, [&](const NodeLine& line) {
      return line.member == member && line.text.contains(reason);
    })) << cluster().Tail();
  }
};

TEST_F(ClusterUpgradeTest, RollingUpgradeUnderLoadAllowsRollbackUntilActivation) {
  StartLoad(kOrdersPerSecond);
  std::string followed;
  std::atomic<bool> knows_members = false;
  const auto follow = LocalNode::Start(CurrentBinary(),
                                       {"cluster", "--node", cluster().http_address(0), "--keys",
                                        cluster().keys_path(), "upgrade", "--follow"},
                                       [&](std::int64_t, std::string_view line) {
                                         followed.append(line) += '\n';
                                         knows_members =
                                             knows_members || line.starts_with("Next: ");
                                       });
  ASSERT_TRUE(follow) << follow.error().message();
  // The command learns the members from node 0, which may be the first to stop.
  ASSERT_TRUE(Await([&] { return knows_members.load(); }));
  const int first = AwaitNextToReplace();
  ASSERT_GE(first, 0);
  Replace(first, CurrentBinary());
  ASSERT_FALSE(HasFailure());
  Replace(first, released());
  ASSERT_FALSE(HasFailure()) << "while a node rolled back to the old binary";
  for (int replaced = 0; replaced < kNodes; ++replaced) {
    // The last old node leads until `--follow` makes it step down.
    const int member = AwaitNextToReplace();
    ASSERT_GE(member, 0) << ((*follow)->is_running() ? "--follow is waiting" : followed);
    if (replaced == kNodes - 1) {
      ExpectNoActivationBecauseOf(member);
    }
    Replace(member, CurrentBinary());
    ASSERT_FALSE(HasFailure()) << "with the new binary on node " << member;
  }
  ASSERT_TRUE(Await([&] { return !(*follow)->is_running(); }));
  EXPECT_EQ((*follow)->AwaitExit(kEndTimeoutMs).value_or(-1), 0) << followed;
  EXPECT_THAT(followed, HasSubstr("Next: activate rules"));

  Finished activated;
  ASSERT_TRUE(Await([&] {
    activated = RunCluster("upgrade --activate");
    return activated.exit_code == 0;
  })) << activated.output
      << cluster().Tail();
  EXPECT_THAT(activated.output, HasSubstr("The upgrade is complete."));
  // The release mark that blocks the old binary is written shortly after the activation.
  const std::string data = cluster().data_directory(2);
  ASSERT_TRUE(Await([&] { return HasReleaseMark(data); })) << cluster().Tail();
  ASSERT_TRUE(cluster().Terminate(2));
  cluster().SetExecutable(2, released());
  ExpectRefusal(2, 1, "this cluster has activated rules that this program does not know");
  // Without the mark, as in a copy of another node's data, the old binary fails on the log itself.
  std::filesystem::remove_all(data + "/incoming");
  ExpectRefusal(2, 4, "is not what was written");
  cluster().SetExecutable(2, CurrentBinary());
  ASSERT_TRUE(cluster().Start(2).ok());
  AwaitCaughtUp(2);
  ExpectCommonDigest();
  ExpectNoAlarm();
  StopAndCheck();
}

}  // namespace
}  // namespace lockstep::testing_system
