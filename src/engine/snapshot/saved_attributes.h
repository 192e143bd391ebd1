// The attributes of extended orders in a snapshot. saved_attributes.cc defines their records.
#pragma once

#include <cstdint>

#include "engine/state/engine_state.h"
#include "engine/state/snapshot_io.h"

namespace lockstep {

// Requires an extended order. Returns false if the writer fails.
[[nodiscard]] bool SaveAttributes(const OrderTable& orders, OrderSlot slot, SnapshotWriter& writer);

// Loads the attributes of `count` orders. Requires that those orders are loaded.
[[nodiscard]] Status LoadAttributes(EngineState& state, SnapshotReader& reader,
                                    std::uint64_t count);

}  // namespace lockstep
