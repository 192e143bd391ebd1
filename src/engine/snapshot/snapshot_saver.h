// Writes the engine's part of a snapshot: the header, then each table's records in a fixed order.
//
// Threads: saving may run in a forked child, so it allocates no memory and takes no lock.
#pragma once

#include <cstdint>

#include "base/state_machine.h"
#include "engine/dedup/deduplicator.h"
#include "engine/perpetual/perpetual_markets.h"
#include "engine/snapshot/snapshot_header.h"
#include "engine/state/engine_state.h"

namespace lockstep {

// The digest of the engine's whole replicated state, as a snapshot's header records it.
[[nodiscard]] std::uint64_t EngineDigest(const EngineState& state, const Deduplicator& deduplicator,
                                         const PerpetualMarkets& perpetuals);

class SnapshotSaver {
 public:
  SnapshotSaver(const EngineState& state, const Deduplicator& deduplicator,
                const PerpetualMarkets& perpetuals)
      : state_(state), deduplicator_(deduplicator), perpetuals_(perpetuals) {}

  // Returns false as soon as a write fails. Overwrites the OrderTable's scratch space.
  [[nodiscard]] bool Save(SnapshotWriter& writer) const;

 private:
  [[nodiscard]] SnapshotHeader MakeHeader() const;
  // The oldest format version that can hold the state.
  [[nodiscard]] std::uint32_t ChooseVersion(const SnapshotHeader& header) const;

  const EngineState& state_;
  const Deduplicator& deduplicator_;
  const PerpetualMarkets& perpetuals_;
};

}  // namespace lockstep
