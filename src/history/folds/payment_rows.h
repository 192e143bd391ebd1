// The rows of deposits, withdrawals and transfers, by owner, kind and creation time.
//
// Threads: the same as HistoryStore.
#pragma once

#include <cstddef>
#include <span>

#include "base/status.h"
#include "history/api/books.h"
#include "history/store/row_batch.h"
#include "history/store/store.h"

namespace lockstep {

// Accepts a PaymentReport that is not a repeat. A payment's latest report replaces its row.
void PutPaymentReport(std::span<const std::byte> event, RowBatch& rows);
// Accepts any Posting, and adds a row if the posting is the futures side of a wallet transfer.
void PutWalletTransfer(std::span<const std::byte> event, RowBatch& rows);

// See BooksView::ScanPayments.
[[nodiscard]] Result<bool> ScanPaymentRows(const HistoryStore& store, const PaymentQuery& query,
                                           PaymentScan& scan);

}  // namespace lockstep
