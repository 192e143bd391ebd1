// A cluster whose nodes each have their own host and disk.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "testing/faults/failing_calls.h"
#include "testing/faults/fault_standby.h"
#include "testing/faults/power_disks.h"
#include "testing/faults/slow_links.h"
#include "testing/launch/private_network.h"
#include "testing/launch/wireguard_mesh.h"
#include "testing/three_nodes/operations_fixture.h"

namespace lockstep::testing_system {

struct FaultSetup {
  bool wireguard = false;  // the members talk through a WireGuardMesh, and have peer ports
  bool standby = false;    // its host and disk come after the members'
};

class FaultTest : public OperationsTest {
 protected:
  // Starts three nodes with the default settings.
  void SetUp() override { StartHosts({}); }
  void TearDown() override;
  // Both methods skip the test if the machine does not allow such hosts. MakeHosts starts no node.
  void MakeHosts(LocalClusterOptions options, FaultSetup setup = {});
  void StartHosts(LocalClusterOptions options, FaultSetup setup = {});
  // Joins the hosts with WireGuard, or skips the test. Nodes use it from their next start.
  void UseWireGuard();

  [[nodiscard]] PrivateNetwork& network() { return *network_; }
  [[nodiscard]] SlowLinks& links() { return *links_; }
  [[nodiscard]] PowerDisks& disks() { return *disks_; }
  [[nodiscard]] FaultStandby& standby() { return *standby_; }
  // The address at which the other members see this member.
  [[nodiscard]] std::string MemberHost(int member) const;

  void Start(int member);
  // These three methods leave the node stopped.
  void LosePower(int member);
  void LosePowerEverywhere();
  void LoseDisk(int member);
  // Limits the node to 5 % of its CPU time, and returns after `time`.
  void Starve(int member, std::chrono::milliseconds time);
  // Disk errors on a host, until one has occurred and `time` has passed. Only a supervisor touches
  // the node. `fault` is a kind of FailingCalls, or kDevice. Returns false if no error has occurred.
  bool FailDisk(int host, const std::string& fault, const std::string& files,
                std::chrono::milliseconds time);
  static constexpr char kDevice[] = "device";
  // No test of this suite sets a clock, and no history differs without a planted fault.
  void ExpectNoFalseAlarm();

  // Waits until every node has a complete log and the cluster id.
  void AwaitCompleteLogs();
  // Waits until the node reports `reason` for not joining, and returns the full report.
  std::string AwaitHeld(int member, const std::string& reason);
  // Restarts the nodes and the standby if they have exited, as their systemd unit would.
  void Supervise();
  void SuperviseHost(int host);
  // Waits for `commands` more acknowledgements, restarting nodes that exit. Returns the time taken.
  std::chrono::milliseconds AwaitTrading(std::uint64_t commands = 20);
  // Call this after StopAndCompare: the standby must reach the cluster's digest and trade history.
  void CompareStandby();
  const FailingCalls& calls() { return *calls_; }

 private:
  std::unique_ptr<FailingCalls> calls_;
  std::unique_ptr<PrivateNetwork> network_;
  std::unique_ptr<SlowLinks> links_;
  std::unique_ptr<PowerDisks> disks_;
  std::unique_ptr<WireGuardMesh> mesh_;
  std::unique_ptr<FaultStandby> standby_;
};

}  // namespace lockstep::testing_system
