#include "history/folds/manual_payments.h"

#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"
#include "history/api/books.h"
#include "history/blocks/ledger_chunk.h"
#include "history/folds/payment_rows.h"
#include "history/records/history_records.h"
#include "history/store/keys.h"
#include "history/store/row_batch.h"
#include "history/store/store.h"
#include "lockstep_sbe/LedgerBook.h"
#include "lockstep_sbe/LedgerReason.h"
#include "lockstep_sbe/PaymentKind.h"
#include "lockstep_sbe/PaymentState.h"

namespace lockstep {
namespace {

constexpr std::size_t kPaymentsPerWrite = 10'000;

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

Status WriteAndClear(HistoryStore& store, RowBatch& rows) {
  rows.Sort();
  const Status written = rows.size() == 0 ? Status::Ok() : store.Write(rows);
  rows.Clear();
  return written;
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

Status AddMissingManualPayments(HistoryStore& store, std::int64_t log_position) {
  std::string current;
  EncodeNumber(static_cast<std::uint64_t>(log_position), current);
  std::string listed;
  LOCKSTEP_ASSIGN_OR_RETURN(const auto found, store.Get(ManualPaymentsPositionKey(), listed));
  if (found && listed == current) {
    return Status::Ok();
  }
  HistoryCursor chunks(store, HistoryKey(HistoryTable::kLedger));
  std::vector<LedgerRow> chunk;
  RowBatch payments;
  // The house's rows, under account 0, have no payments.
  for (bool more = chunks.Seek(HistoryKey(HistoryTable::kLedger).Put64(1)); more;
       more = chunks.Next()) {
    // An unreadable chunk fails the statements that need it, not the start.
    if (!DecodeLedgerChunk(KeyNumber64(chunks.key(), 1), chunks.value(), chunk).ok()) {
      continue;
    }
    for (const LedgerRow& row : chunk) {
      PutManualPayment(row, payments);
    }
    if (payments.size() >= kPaymentsPerWrite) {
      LOCKSTEP_RETURN_IF_ERROR(WriteAndClear(store, payments));
    }
  }
  LOCKSTEP_RETURN_IF_ERROR(chunks.status());
  return WriteAndClear(store, payments);
}

}  // namespace lockstep
