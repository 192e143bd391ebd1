// The base of tests of operators' commands: the command line that operators use.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "sequencer/members/node_status.h"
#include "testing/support/run_lockstep.h"
#include "testing/three_nodes/cluster_fixture.h"

namespace lockstep::testing_system {

class OperationsTest : public ClusterTest {
 protected:
  // Runs `lockstep cluster … ACT` against the given node.
  Finished RunCluster(const std::string& action, int ask = 0) const;
  // The same, but returns only the exit code.
  int Cluster(const std::string& action, int ask = 0) const {
    return RunCluster(action, ask).exit_code;
  }

  // Returns nothing if the node does not answer.
  [[nodiscard]] std::optional<NodeStatus> StatusOf(int member) const;
  [[nodiscard]] std::size_t SnapshotsOf(int member) const;
  // Takes a snapshot and waits until every node has it.
  void TakeSnapshot(std::size_t expected);

  // Restarts the node with the build that forgets one order, so that it diverges under load.
  void StartWithForgetfulBuild(int member);
  // Runs `step-down` against the leader (0) or one of its followers (1, 2), and returns the node
  // that has accepted it. That is another one if an election came in between.
  int LetLeaderStepDown(int distance) const;
  // Makes other leaders step down until this node leads.
  void LetLead(int member);
};

}  // namespace lockstep::testing_system
