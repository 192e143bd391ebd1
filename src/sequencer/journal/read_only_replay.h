// Brings a state machine to the end of a data directory's log without changing the directory. Used
// for inspection, and to check that a running or recovered process has the state that its log
// describes.
//
// Takes no lock: if the directory is in use, the result may lack the newest entries.
#pragma once

#include <cstdint>
#include <string>

#include "base/state_machine.h"
#include "base/status.h"
#include "sequencer/journal/log_reader.h"
#include "sequencer/snapshot_store.h"

namespace lockstep {

struct ReadOnlyReplay {
  SnapshotMetadata snapshot;  // position 0: no snapshot was used
  LogEnd end;
  std::int64_t replay_ns = 0;
};

// Without `use_snapshots`, reads the log from its first entry. Errors: see
// JournalSequencer::Recover.
Result<ReadOnlyReplay> ReplayReadOnly(const std::string& directory, bool use_snapshots,
                                      StateMachine& state, const WarningHandler& warn);

}  // namespace lockstep
