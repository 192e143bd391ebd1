// A simulated Coordinator that completes transfers between two clusters, as
// services/coordinator/transfer_driver.h does. It is stateless: it polls the open transfers and
// sends the next command for each. Its commands arrive late, twice or not at all. A run has several
// Coordinators, which are unaware of each other.
//
// Threads: one.
#pragma once

#include "testing/simulation/cluster.h"
#include "testing/simulation/planted.h"
#include "testing/simulation/timeline.h"
#include "testing/simulation/transfer_book.h"
#include "testing/simulation/transfer_commands.h"

namespace lockstep::simulation {

class SimulatedCoordinator {
 public:
  SimulatedCoordinator(SimulatedCluster& a, SimulatedCluster& b, const TransferBook& transfer_book,
                       Timeline& timeline, Planted planted);
  SimulatedCoordinator(const SimulatedCoordinator&) = delete;
  SimulatedCoordinator& operator=(const SimulatedCoordinator&) = delete;

 private:
  void Poll();
  void Advance(SimulatedCluster& source, SimulatedCluster& target);
  // Delivers the command late, twice or not at all.
  void Send(SimulatedCluster& cluster, const Command& command);

  SimulatedCluster& a_;
  SimulatedCluster& b_;
  const TransferBook& transfer_book_;
  Timeline& timeline_;
  const Planted planted_;
};

}  // namespace lockstep::simulation
