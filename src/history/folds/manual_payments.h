// Lists an operator's direct credits and debits among an account's deposits and withdrawals. Each is
// derived from its ledger row, so a node that adds it later gives it the same id.
//
// Threads: the same as HistoryStore.
#pragma once

#include <cstdint>

#include "base/status.h"
#include "history/api/books.h"
#include "history/store/keys.h"
#include "history/store/row_batch.h"
#include "history/store/store.h"

namespace lockstep {

// Accepts any ledger row, and adds a payment if the row is a manual credit or debit.
void PutManualPayment(const LedgerRow& row, RowBatch& rows);

// The log position up to which the manual payments are listed. Each write must store its position
// there, so that the writes of an earlier build are noticed even after a downgrade.
[[nodiscard]] inline HistoryKey ManualPaymentsPositionKey() { return HistoryKey::OfMeta("manual"); }

// Adds the manual payments that an earlier build has written only to the ledger. `log_position` is
// the store's position. After an error or a crash, the next call finishes the work.
// Cost: one pass over the ledger, at the first start after such a build.
[[nodiscard]] Status AddMissingManualPayments(HistoryStore& store, std::int64_t log_position);

}  // namespace lockstep
