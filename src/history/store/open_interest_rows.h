// Reads a contract's open interest. The store has the last sample of every five minutes; a longer
// period takes the last of its rows.
//
// Cost: at most two seeks for each returned row.
// Errors: those of the store and of the records.
// Threads: the same as HistoryStore.
#pragma once

#include <cstdint>
#include <vector>

#include "base/status.h"
#include "base/strong_id.h"
#include "history/api/history.h"
#include "history/store/keys.h"
#include "history/store/store.h"
#include "protocol/candle.h"

namespace lockstep {

// The row that a sample taken at `time_ns` replaces.
[[nodiscard]] HistoryKey OpenInterestKeyAt(SymbolId symbol, std::int64_t time_ns);

// See HistoryView::OpenInterests.
[[nodiscard]] Result<std::vector<StoredOpenInterest>> ReadOpenInterests(const HistoryStore& store,
                                                                        SymbolId symbol,
                                                                        CandleInterval period,
                                                                        const HistoryRange& range,
                                                                        std::int64_t now_ns);

}  // namespace lockstep
