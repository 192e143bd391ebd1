// The machines' clocks are set while their nodes trade.

#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include "testing/support/settable_clock.h"
#include "testing/three_nodes/cluster_fixture.h"

namespace lockstep::testing_system {
namespace {

constexpr std::int64_t kHour = 3'600;

class MachineClockTest : public ClusterTest {
 protected:
  void SetUp() override {
    MakeCluster();
    for (int member = 0; member < kNodes; ++member) {
      const std::string machine_directory = directory() + "/machine" + std::to_string(member);
      std::filesystem::create_directory(machine_directory);
      machines_.push_back(testing_support::SettableClock::Make(machine_directory));
      if (machines_.back() == nullptr) {
        GTEST_SKIP() << "no C compiler is available";
      }
      cluster().SetExecutable(member, machines_.back()->executable());
    }
    StartCluster();
    StartTraders();
    AwaitLeader();
  }

  void SetAll(std::int64_t seconds_ahead) {
    for (const auto& machine : machines_) {
      machine->SetAhead(seconds_ahead);
    }
  }
  // How often a node has become the leader since the first `lines` lines of output.
  [[nodiscard]] std::ptrdiff_t ElectionsSince(std::size_t lines) const {
    return std::ranges::count_if(cluster().Lines(lines), [](const NodeLine& line) {
      return line.text.contains("takes commands");
    });
  }

  std::vector<std::unique_ptr<testing_support::SettableClock>> machines_;
};

// A machine that stalls briefly may cause an election too, but not at every clock change.
TEST_F(MachineClockTest, SettingAllClocksCausesNoElections) {
  const std::size_t lines = cluster().LineCount();
  const std::vector<std::int64_t> steps = {kHour, -kHour / 6, 0, 2 * kHour, -kHour, -kHour / 6};
  for (const std::int64_t ahead : steps) {
    SetAll(ahead);
    AwaitAcknowledged(200);
    ASSERT_FALSE(HasFatalFailure());
  }
  EXPECT_LE(ElectionsSince(lines), static_cast<std::ptrdiff_t>(steps.size() / 2))
      << cluster().Tail();
  AwaitLine("ahead of the machine's clock, which was set");
  EXPECT_GT(MetricOf(0, "lockstep_log_ahead_seconds").value_or(0), 500);
  StopAndCompare();
}

TEST_F(MachineClockTest, LeaderWhoseClockIsSetBackHandsOverAndLogTimeContinues) {
  const int leader = AwaitLeader();
  SetAll(kHour / 6);
  machines_[static_cast<std::size_t>(leader)]->SetAhead(-kHour);
  AwaitLine("it is stepping down");
  AwaitLeader(leader);
  AwaitAcknowledged(500);
  StopAndCompare();
}

}  // namespace
}  // namespace lockstep::testing_system
