// The base of the tests that run operator commands through the command line.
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
  // Runs `lockstep cluster … ACTION` against the given node.
  Finished RunCluster(const std::string& action, int via_member = 0) const;
  // Like RunCluster, but returns only the exit code.
  int Cluster(const std::string& action, int via_member = 0) const {
    return RunCluster(action, via_member).exit_code;
  }

  // Returns nullopt if the node does not respond.
  [[nodiscard]] std::optional<NodeStatus> StatusOf(int member) const;
  [[nodiscard]] std::size_t SnapshotsOf(int member) const;
  // Takes a snapshot and waits until every node has it.
  void TakeSnapshot(std::size_t expected);

  // Restarts the node with the build that drops one order, so that it diverges under load.
  void StartWithDivergentBuild(int member);
  // Runs `step-down` against the leader (0) or one of its followers (1, 2), and returns the node
  // that stepped down. That may be a different node if an election intervened.
  int LetLeaderStepDown(int distance) const;
  // Makes other leaders step down until this node leads.
  void LetLead(int member);
};

}  // namespace lockstep::testing_system
