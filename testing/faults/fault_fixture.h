// A cluster whose nodes have hosts and disks of their own.
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>

#include "testing/faults/power_disks.h"
#include "testing/faults/slow_links.h"
#include "testing/three_nodes/operations_fixture.h"
#include "testing/three_nodes/private_network.h"

namespace lockstep::testing_system {

class FaultTest : public OperationsTest {
 protected:
  // Starts three nodes with the default settings.
  void SetUp() override { StartHosts({}); }
  void TearDown() override;
  // Both skip the test if the machine does not allow such hosts. MakeHosts starts no node.
  void MakeHosts(LocalClusterOptions options);
  void StartHosts(LocalClusterOptions options);

  [[nodiscard]] PrivateNetwork& network() { return *network_; }
  [[nodiscard]] SlowLinks& links() { return *links_; }
  [[nodiscard]] PowerDisks& disks() { return *disks_; }

  void Start(int member);
  // These three leave the node stopped.
  void LosePower(int member);
  void LosePowerEverywhere();
  void LoseDisk(int member);
  // Gives the node a twentieth of its processor time for so long. Returns afterwards.
  void Starve(int member, std::chrono::milliseconds time);
  // No test of this suite sets a clock, and no history differs without a planted fault.
  void ExpectNoFalseAlarm();

  // Waits until every node's log is whole, and all have the cluster's id.
  void AwaitWholeLogs();
  // Waits until the node says why it may not take part, and returns that.
  std::string AwaitHeld(int member, const std::string& reason);
  // Starts the nodes that have ended, as a supervisor does.
  void Supervise();
  // Returns how long it took until so many more commands were acknowledged. Supervises meanwhile.
  std::chrono::milliseconds AwaitTrading(std::uint64_t commands = 20);

 private:
  std::unique_ptr<PrivateNetwork> network_;
  std::unique_ptr<SlowLinks> links_;
  std::unique_ptr<PowerDisks> disks_;
};

}  // namespace lockstep::testing_system
