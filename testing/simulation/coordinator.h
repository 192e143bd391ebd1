// A Coordinator of a simulated world. It brings the transfers of money between two clusters to their
// end, as coordinator/transfer_driver.h does: it remembers nothing, asks for the open
// transfers again and again, and sends what comes next. Its commands arrive late, twice, or not at
// all. A world has several Coordinators, which know nothing of each other.
//
// Threads: one.
#pragma once

#include "testing/simulation/cluster.h"
#include "testing/simulation/money_book.h"
#include "testing/simulation/planted.h"
#include "testing/simulation/timeline.h"
#include "testing/simulation/transfer_commands.h"

namespace lockstep::simulation {

class SimulatedCoordinator {
 public:
  SimulatedCoordinator(SimulatedCluster& a, SimulatedCluster& b, const MoneyBook& money,
                       Timeline& timeline, Planted planted);
  SimulatedCoordinator(const SimulatedCoordinator&) = delete;
  SimulatedCoordinator& operator=(const SimulatedCoordinator&) = delete;

 private:
  void Look();
  void GoOn(SimulatedCluster& source, SimulatedCluster& target);
  // Late, twice, or not at all.
  void Send(SimulatedCluster& cluster, const Command& command);

  SimulatedCluster& a_;
  SimulatedCluster& b_;
  const MoneyBook& money_;
  Timeline& timeline_;
  const Planted planted_;
};

}  // namespace lockstep::simulation
