// Rebuilds the engine's state from a snapshot, and validates each record on the way.
//
// The slots of accounts, assets, symbols and pairs follow log order, and a snapshot keeps
// them. The slots of orders, levels and tree nodes are not state: loading assigns new ones.
#pragma once

#include "base/state_machine.h"
#include "base/status.h"
#include "engine/dedup/deduplicator.h"
#include "engine/perpetual/perpetual_markets.h"
#include "engine/snapshot/snapshot_header.h"
#include "engine/state/engine_state.h"

namespace lockstep {

class SnapshotLoader {
 public:
  SnapshotLoader(EngineState& state, Deduplicator& deduplicator, PerpetualMarkets& perpetuals)
      : state_(state), deduplicator_(deduplicator), perpetuals_(perpetuals) {}

  // Reads everything that follows the header, which ReadSnapshotHeader has read. Writes no events.
  // Requires that all three parts were reset (the perpetual markets are closed), and that their
  // memory was reserved for at least header.NeededSizes().
  // Errors: kCorruption, or the reader's. The parts are then half loaded and must be reset again.
  [[nodiscard]] Status Load(const SnapshotHeader& header, SnapshotReader& reader);

 private:
  EngineState& state_;
  Deduplicator& deduplicator_;
  PerpetualMarkets& perpetuals_;
};

}  // namespace lockstep
