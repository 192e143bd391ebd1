#include "testing/three_nodes/operations_fixture.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <sstream>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "sequencer/members/node_status.h"
#include "testing/launch/local_cluster.h"
#include "testing/support/directories.h"
#include "testing/support/http_get.h"
#include "testing/support/run_lockstep.h"

namespace lockstep::testing_system {
namespace {

constexpr std::int64_t kTimeoutMs = 10'000;

}  // namespace

Finished OperationsTest::RunCluster(const std::string& action, int via_member) const {
  std::vector<std::string> arguments = {"cluster", "--node", cluster().http_address(via_member),
                                        "--keys", cluster().keys_path()};
  std::istringstream words(action);
  for (std::string word; words >> word;) {
    arguments.push_back(word);
  }
  return RunLockstep(arguments);
}

std::optional<NodeStatus> OperationsTest::StatusOf(int member) const {
  const HttpResponse response =
      HttpGet(cluster().http_address(member), "/cluster/v1/status", kTimeoutMs);
  auto status = ParseNodeStatus(response.body);
  return status ? std::optional(std::move(*status)) : std::nullopt;
}

std::size_t OperationsTest::SnapshotsOf(int member) const {
  std::size_t count = 0;
  std::error_code error;
  for (const auto& file : std::filesystem::directory_iterator(
           cluster().data_directory(member) + "/snapshots", error)) {
    count += file.path().extension() == ".snapshot" ? 1U : 0U;
  }
  return count;
}

void OperationsTest::TakeSnapshot(std::size_t expected) {
  std::size_t lines = cluster().LineCount();
  bool is_requested = false;
  const auto request = [&] {
    for (const NodeLine& line : cluster().Lines(lines)) {
      ++lines;
      // A node skips a snapshot while it finishes the previous one, whose file already exists.
      is_requested = is_requested && !line.text.contains("another snapshot is not finished yet");
    }
    is_requested = is_requested || Cluster("snapshot") == 0;
    return is_requested;
  };
  for (int member = 0; member < kNodes; ++member) {
    ASSERT_TRUE(Await([&] { return request() && SnapshotsOf(member) >= expected; }))
        << cluster().Tail();
  }
}

void OperationsTest::StartWithDivergentBuild(int member) {
  ASSERT_TRUE(cluster().Terminate(member));
  cluster().SetExecutable(member, testing_support::BuildDirectory() + "/lockstep_divergent");
  ASSERT_TRUE(cluster().Start(member).ok());
  ASSERT_TRUE(cluster().AwaitReady(member).ok());
  ASSERT_TRUE(cluster().AwaitAgreement().ok());
}

int OperationsTest::LetLeaderStepDown(int distance) const {
  Finished done;
  EXPECT_TRUE(Await([&] {
    done = RunCluster("step-down", Follower(AwaitLeader(), distance));
    return done.exit_code == 0;
  })) << done.output;
  for (int member = 0; member < kNodes; ++member) {
    if (done.output.contains(cluster().http_address(member) + ": ")) {
      return member;
    }
  }
  ADD_FAILURE() << "the output names no node: " << done.output;
  return 0;
}

void OperationsTest::LetLead(int member) {
  ASSERT_TRUE(Await([&] {
    const auto leader = cluster().Leader();
    if (leader && *leader != member) {
      Cluster("step-down", *leader);
      return !cluster().AwaitAgreement().ok() || cluster().Leader() == member;
    }
    return leader == member;
  })) << cluster().Tail();
}

}  // namespace lockstep::testing_system
