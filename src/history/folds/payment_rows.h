// The rows of deposits, withdrawals and transfers, by owner, kind and creation time.
//
// Threads: the same as HistoryStore.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "base/status.h"
#include "history/api/books.h"
#include "history/store/row_batch.h"
#include "history/store/store.h"
#include "protocol/custody.h"

namespace lockstep {

// `command_index` separates the wallet transfers of one log entry, which share their id.
void PutPaymentRow(const Payment& payment, std::uint32_t command_index, RowBatch& rows);
// Accepts a PaymentReport that is not a repeat. A payment's latest report replaces its row.
void PutPaymentReport(std::span<const std::byte> event, RowBatch& rows);
// Accepts any Posting, and adds a row if the posting is the futures side of a wallet transfer.
void PutWalletTransfer(std::span<const std::byte> event, RowBatch& rows);

// See BooksView::ScanPayments.
[[nodiscard]] Result<bool> ScanPaymentRows(const HistoryStore& store, const PaymentQuery& query,
                                           PaymentScan& scan);

}  // namespace lockstep
