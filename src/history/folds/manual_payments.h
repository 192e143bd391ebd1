// Lists an operator's direct credits and debits among an account's deposits and withdrawals. Each is
// derived from its ledger row, so every node gives it the same id.
#pragma once

#include "history/api/books.h"
#include "history/store/row_batch.h"

namespace lockstep {

// Accepts any ledger row, and adds a payment if the row is a manual credit or debit.
void PutManualPayment(const LedgerRow& row, RowBatch& rows);

}  // namespace lockstep
