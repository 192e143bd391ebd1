// The snapshot section of the GuardTable: see docs/reference/formats/snapshot.md.
#pragma once

#include "base/state_machine.h"
#include "base/status.h"
#include "engine/state/engine_state.h"

namespace lockstep {

// Requires that the table exists.
[[nodiscard]] bool SaveGuardTable(const EngineState& state, SnapshotWriter& writer);
// Requires that the orders have been loaded.
[[nodiscard]] Status LoadGuardTable(EngineState& state, SnapshotReader& reader);

}  // namespace lockstep
