// Ends the orders of a book that was lost with another cluster's log. No event reports their end.
#pragma once

#include <cstdint>

#include "base/status.h"
#include "base/strong_id.h"
#include "history/store/row_batch.h"
#include "history/store/store.h"

namespace lockstep {

// Adds an EXPIRED row for each order of the symbol that the store or `rows` shows as open.
// Cost: reads all orders of the symbol.
[[nodiscard]] Status ExpireLostOrders(const HistoryStore& store, SymbolId symbol,
                                      std::int64_t time_ns, RowBatch& rows);

}  // namespace lockstep
