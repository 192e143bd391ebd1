// Reads an account's income. Each contract and kind has its own run of rows; the runs are merged
// in the order of the log, so a row keeps its place in the list and pages never overlap.
//
// Cost: a binary search in each run that the account has, then one step for each skipped or
// returned row.
// Errors: those of the store and of the records.
// Threads: the same as HistoryStore.
#pragma once

#include <optional>
#include <vector>

#include "base/status.h"
#include "base/strong_id.h"
#include "history/api/history.h"
#include "history/store/store.h"

namespace lockstep {

// See HistoryView::Incomes. `last_read` receives the place of the last row that the query reached.
[[nodiscard]] Result<std::vector<StoredIncome>> ReadIncomes(
    const HistoryStore& store, AccountId account, std::optional<SymbolId> symbol,
    std::optional<IncomeKind> kind, const HistoryRange& range, RowPlace* last_read = nullptr);

}  // namespace lockstep
