// Clients of the C++ SDK on a real cluster: many accounts trade while leaders are killed, and their
// records are compared with the exchange at the end.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "base/histogram.h"
#include "client/credentials.h"
#include "lockstep/client.h"
#include "testing/launch/local_cluster.h"
#include "testing/support/order_load.h"
#include "testing/three_nodes/operations_fixture.h"

namespace lockstep::testing_system {

class ClusterSdkTest : public OperationsTest {
 protected:
  static constexpr int kAccounts = 8;

  void SetUp() override { StartWithAccounts(); }
  // Starts a cluster with funded accounts.
  void StartWithAccounts(LocalClusterOptions options = {});

  // How many times to kill a leader.
  [[nodiscard]] static int Rounds();

  // How a client finds the cluster; by default it knows the nodes' addresses.
  [[nodiscard]] virtual sdk::ClientOptions OptionsOf(const Credentials& key) const;

  void StartLoad(double requests_per_second);
  void AwaitResponses(std::uint64_t more);

  // Both methods return once orders execute again and any killed node is back. They record the
  // clients' longest wait.
  void KillLeader();
  void StepDown();

  // Stops the load, compares its records with the exchange and prints the wait times.
  void StopAndCheck();

  sdk::Transport transport_ = sdk::Transport::kAutomatic;

 private:
  void RecordPause(const std::string& why);

  std::vector<Credentials> accounts_;
  std::unique_ptr<OrderLoad> load_;
  Histogram pauses_ns_;
};

}  // namespace lockstep::testing_system
