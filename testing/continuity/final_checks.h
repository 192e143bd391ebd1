// The checks after the faults have stopped and the operator has finished. They block.
#pragma once

#include "testing/continuity/operator_desk.h"
#include "testing/continuity/world.h"

namespace lockstep::continuity {

// Users, revocations and freezes hold if any surviving part knew of them.
void CheckIdentities(World& world);
// Nothing stays under way, and each account is worth what the play chain says.
void CheckBooks(World& world, const OperatorDesk& desk);
// Each market trades on one cluster. Kills all services and cuts off the second sites.
void CheckMarkets(World& world, OperatorDesk& desk);

}  // namespace lockstep::continuity
