// Makes the state safe after a possible loss of log entries that clients or other systems have
// already seen. "Timelines" in docs/reference/matching.md has the reason for each change.
#pragma once

#include <cstdint>

#include "engine/state/engine_state.h"

namespace lockstep {

struct GuardedParts {
  bool custody = false;
  bool sessions = false;
};

// Guards the custody and makes durable sessions reset their numbers, under any rules. Writes no
// event. A repeat at the same engine time changes nothing.
GuardedParts GuardLostTail(EngineState& state);

// Moves the ids of orders, trades and payments beyond any that may be lost.
void JumpIds(EngineState& state);

// Records a LogBreak before this entry. A new log has some entries before its timeline begins, so
// with `is_new_log` the break starts at position 0.
void NoteBreak(EngineState& state, bool is_new_log);

// For a start that has probably lost no entry, so nothing is suspended. Raises the ids, and takes
// the unused deposit addresses out of the pools: they are held while an AddressLease lasts, and
// retired otherwise. Writes no event.
GuardedParts GuardStart(EngineState& state);

// Grants or extends a connector's AddressLease, unless another connector holds it. If it was the
// last holder, the addresses held by starts after `seen_ns`, the last log time that it saw, return
// to the pools. All other held addresses are retired. Writes no event.
GuardedParts LeaseAddresses(EngineState& state, std::uint64_t claimant, std::int64_t seen_ns);

}  // namespace lockstep
