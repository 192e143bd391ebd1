// The perpetual contracts in a snapshot.
//
// Format: one SavedPerpetuals; each contract's symbol slot and record; the part that
// risk_snapshot.h describes; then a SavedPerpetualOrder for each open order, contract by contract.
#pragma once

#include <cstdint>

#include "base/state_machine.h"
#include "base/status.h"
#include "engine/perpetual/perpetual_markets.h"
#include "engine/state/engine_state.h"

namespace lockstep {

// The number of contracts, for the snapshot's header. With 0, a snapshot has no perpetual part.
[[nodiscard]] std::uint32_t CountPerpetuals(const EngineState& state);

// Requires at least one contract. Returns false if the writer fails.
[[nodiscard]] bool SavePerpetuals(const EngineState& state, const PerpetualMarkets& perpetuals,
                                  SnapshotWriter& writer);

// Opens `perpetuals` and loads `count` contracts, at least one. Requires that the rules, the pool
// sizes, the accounts, the symbols and the orders are loaded. After an error, reset the engine.
[[nodiscard]] Status LoadPerpetuals(EngineState& state, PerpetualMarkets& perpetuals,
                                    SnapshotReader& reader, std::uint32_t count);

}  // namespace lockstep
