// Repairs the order lists of earlier builds, which listed a contract's trailing stop without an
// activation price among the regular orders.
//
// Cost: one pass over the orders of all contracts, at the first start after such a build.
// Threads: the same as HistoryStore.
#pragma once

#include <cstdint>

#include "base/status.h"
#include "history/store/keys.h"
#include "history/store/store.h"

namespace lockstep {

// The key of the log position up to which the lists are correct. Each write must update it, so that
// the repair can detect what an earlier build has written after a downgrade.
[[nodiscard]] inline HistoryKey RepairedPositionKey() { return HistoryKey::OfMeta("repaired"); }

// `log_position` is the store's position. After an error or a crash, the next call finishes the work.
[[nodiscard]] Status RepairTrailingStops(HistoryStore& store, std::int64_t log_position);

}  // namespace lockstep
