// Makes a state safe for those who may know entries that it lacks. docs/reference/matching.md,
// "Timelines", has the reason for each change.
#pragma once

#include <cstdint>

#include "engine/state/engine_state.h"

namespace lockstep {

struct GuardedParts {
  bool custody = false;
  bool sessions = false;
};

// Guards the custody and the durable sessions, under any rules. Writes no event. A repeat at the
// same time changes nothing.
GuardedParts GuardLostTail(EngineState& state);

// Moves the ids of orders, trades and payments beyond any that may be lost.
void JumpIds(EngineState& state);

// Records a LogBreak before this entry. A new log needs some entries before its timeline, so that
// break reaches back to its start.
void NoteBreak(EngineState& state, bool is_new_log);

// The part of both guards that stops nothing, for a start that has probably lost no entry: moves the
// ids and withdraws the unused deposit addresses: it holds them back under an AddressLease, and
// retires them otherwise. Writes no event.
GuardedParts GuardStart(EngineState& state);

// A connector has seen the log up to this time, and nothing later. Grants or extends its
// AddressLease, unless another holds it, and returns the addresses of later starts. Writes no event.
GuardedParts LeaseAddresses(EngineState& state, std::uint64_t claimant, std::int64_t seen_ns);

}  // namespace lockstep
