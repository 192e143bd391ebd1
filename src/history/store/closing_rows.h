// Reads an account's closings in one contract, alone or as part of its list of orders or fills.
//
// Errors: those of the store and of the records.
// Threads: the same as HistoryStore.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "base/status.h"
#include "base/strong_id.h"
#include "history/api/history.h"
#include "history/store/store.h"

namespace lockstep {

// In the order in which they happened. Ignores range.from_id.
[[nodiscard]] Result<std::vector<StoredClosing>> ReadClosings(const HistoryStore& store,
                                                              AccountId account, SymbolId symbol,
                                                              std::optional<ClosingKind> kind,
                                                              const HistoryRange& range);

[[nodiscard]] Result<std::optional<StoredClosing>> FindClosing(const HistoryStore& store,
                                                               AccountId account, SymbolId symbol,
                                                               std::uint64_t id);

// The lists into which closings are merged.
enum class MixedList : std::uint8_t { kOrders, kFills };

// The two halves of a page of such a list.
struct MixedPage {
  std::vector<StoredClosing> closings;
  HistoryRange others;  // selects the ordinary rows
};

// `range.from_id` may be a closing's id, that id + 1, or an ordinary id. For an ordinary id, the
// page starts right after the last row with a smaller id, so that paging skips no closing.
[[nodiscard]] Result<MixedPage> ReadMixedPage(const HistoryStore& store, AccountId account,
                                              SymbolId symbol, MixedList list,
                                              const HistoryRange& range);

}  // namespace lockstep
