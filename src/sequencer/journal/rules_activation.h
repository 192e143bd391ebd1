// A standalone exchange activates new rules automatically. In a cluster an operator decides when,
// because an older program can no longer join afterwards.
#pragma once

#include <cstdint>

#include "base/state_machine.h"
#include "base/status.h"
#include "sequencer/journal/journal_sequencer.h"

namespace lockstep {

// Raises the rules number of `state` to `rules`; does nothing if it is not lower. Takes a snapshot
// first, from which an older program could continue, and then logs ActivateRules. Older programs
// reject the log from then on.
//
// This is the last step of JournalSequencer::Recover, before other threads use the journal. After
// an error the exchange can continue under its old rules: kUnavailable (time-out), kIoError.
[[nodiscard]] Status ActivateRules(JournalSequencer& journal, StateMachine& state,
                                   std::uint32_t rules, const Clock& clock);

}  // namespace lockstep
