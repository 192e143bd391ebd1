#include "history/folds/manual_payments.h"

#include <cstdint>
#include <cstdlib>
#include <string>
#include <string_view>

#include "history/api/books.h"
#include "history/folds/payment_rows.h"
#include "history/store/row_batch.h"
#include "lockstep_sbe/LedgerBook.h"
#include "lockstep_sbe/LedgerReason.h"
#include "lockstep_sbe/PaymentKind.h"
#include "lockstep_sbe/PaymentState.h"

namespace lockstep {
namespace {

// An imported balance has the import's name as its note. The ledger's own opening rows have none,
// and are left out because they include the trades that the histories list already.
bool IsManualPayment(const LedgerRow& row) {
  using Reason = sbe::LedgerReason;
  return row.book == sbe::LedgerBook::SPOT &&
         (row.reason == Reason::ADJUSTMENT || row.reason == Reason::COLLECTION ||
          (row.reason == Reason::OPENING && !row.note.empty()));
}

// Clusters and timelines share log positions, so the id is a hash that includes the time. Stored ids
// depend on this function. Each round is the finalizer of SplitMix64.
std::uint64_t ManualPaymentId(const LedgerRowId& row) {
  std::uint64_t hash = 0;
  for (const std::uint64_t part :
       {row.account, static_cast<std::uint64_t>(row.time_ns),
        static_cast<std::uint64_t>(row.log_position), std::uint64_t{row.index}}) {
    hash += part;
    hash = (hash ^ (hash >> 30U)) * 0xbf58'476d'1ce4'e5b9ULL;
    hash = (hash ^ (hash >> 27U)) * 0x94d0'49bb'1331'11ebULL;
    hash ^= hash >> 31U;
  }
  return kFirstManualPaymentId + hash % kFirstManualPaymentId;
}

}  // namespace

void PutManualPayment(const LedgerRow& row, RowBatch& rows) {
  if (!IsManualPayment(row)) {
    return;
  }
  const std::uint64_t id = ManualPaymentId(row.id);
  const auto kind = row.amount > 0 ? sbe::PaymentKind::DEPOSIT : sbe::PaymentKind::WITHDRAWAL;
  // Binance's form of a txId that is on no network.
  const std::string transaction = "Internal transfer " + std::to_string(id);
  PutPaymentRow({.id = id,
                 .account = row.id.account,
                 .owner = row.id.account,
                 .amount = std::abs(row.amount),
                 .created_ns = row.id.time_ns,
                 .updated_ns = row.id.time_ns,
                 .asset = row.asset.value(),
                 .kind = static_cast<std::uint8_t>(kind),
                 .state = sbe::PaymentState::CONFIRMED,
                 .external_id = std::string_view(transaction)},
                0, rows);
}

}  // namespace lockstep
