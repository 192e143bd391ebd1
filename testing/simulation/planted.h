// Faults that a test plants in the production code, to prove that the simulation detects them.
#pragma once

#include <cstdint>
#include <memory>

#include "base/state_machine.h"

namespace lockstep::simulation {

enum class Planted : std::uint8_t {
  kNothing,
  kForgetsRequests,       // requests are remembered for 0.1 s instead of 120 s
  kRespondsBeforeCommit,  // the leader executes entries before they are replicated
  kSkipsReadIndex,        // the leader serves a query before it has applied what a follower has
  kForgetsAnOrder,        // member 1 skips every 1,000th entry
  kReturnsCredited,       // a Coordinator returns transfers that have been credited
  kLosesSynced,           // disks lose entries that they reported as synced
  kMixesSnapshots,        // after a crash, the newest snapshot has the oldest one's content
  kTrustsEmptyDisk,       // a member that has lost its disk votes like any other
  // Faults of the Coordinators that migrate a symbol:
  kRollsBackTooEarly,  // the source reopens the symbol although the target may have opened it
  kLosesAPart,         // one open order does not arrive
  kLeavesRequests,     // the remembered requests stay behind
  kAssignsTooEarly,    // the map assigns the symbol before the target has opened it
  // Faults of durable FIX sessions:
  kSkipsResentFills,  // a resend covers fills with a SequenceReset
  kCountsNoOrders,    // the engine executes an order without advancing the incoming number
  // Faults of the custody connectors:
  kSharesClaimant,     // both connectors claim under one name, and always pay
  kReleasesOnTimeout,  // a paid withdrawal is released if its confirmation gets no response
  kRenamesDeposits,    // a retry has a new external id
};

// Wraps `engine`, which must outlive the result, in the planted fault. Returns null if the fault
// does not affect this member's engine.
[[nodiscard]] std::unique_ptr<StateMachine> MakeFaulty(Planted planted, std::int32_t member,
                                                       StateMachine& engine);

}  // namespace lockstep::simulation
