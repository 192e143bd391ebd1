// Rules of the product that a test switches off, to prove that the simulated world notices it.
#pragma once

#include <cstdint>
#include <memory>

#include "base/state_machine.h"

namespace lockstep::simulation {

enum class Planted : std::uint8_t {
  kNothing,
  kForgetsRequests,        // the memory of requests lasts 0.1 s instead of 120 s
  kResponsesBeforeCommit,  // a leader executes what it has appended, before others have it
  kForgetsAnOrder,         // the replicas of member 1 leave out every 1,000th entry
  kReturnsCredited,        // a Coordinator returns transfers that have been credited
  kLosesSynced,            // disks lose entries that they had reported as stored
  kMixesSnapshots,         // after a crash, the newest snapshot has the content of the oldest one
  kTrustsEmptyDisk,        // a member that has lost its disk votes like any other
  // Of the Coordinators that move a symbol:
  kTakesBackTooEarly,  // the source opens it again although the target may have opened it
  kLosesAPart,         // one open order does not arrive
  kLeavesRequests,     // the remembered requests stay behind
  kNamesTooEarly,      // the map names the target before it has opened the symbol
};

// An engine with the fault, around `engine`, which must outlive it. Null: the fault is not in the
// engine of this member.
[[nodiscard]] std::unique_ptr<StateMachine> MakeFaulty(Planted planted, std::int32_t member,
                                                       StateMachine& engine);

}  // namespace lockstep::simulation
