#include "history/folds/payment_rows.h"

#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <span>
#include <string>
#include <vector>

#include "base/status.h"
#include "history/api/books.h"
#include "history/api/history.h"
#include "history/records/history_records.h"
#include "history/store/history_cursor.h"
#include "history/store/keys.h"
#include "history/store/row_batch.h"
#include "history/store/store.h"
#include "lockstep_sbe/LedgerBook.h"
#include "lockstep_sbe/LedgerReason.h"
#include "lockstep_sbe/PaymentKind.h"
#include "lockstep_sbe/PaymentState.h"
#include "lockstep_sbe/Posting.h"
#include "protocol/custody.h"
#include "protocol/entry.h"

namespace lockstep {
namespace {

HistoryKey PaymentsPrefix(std::uint64_t owner, std::uint8_t kind) {
  return HistoryKey(HistoryTable::kPayments).Put64(owner).Put8(kind);
}

// The engine has forgotten when a credited deposit was created, so its reversal cannot replace its
// row. The reversal gets a row at time 0 instead, and a scan applies that row to the deposit.
bool IsReversalRow(const Payment& payment) {
  return payment.state == sbe::PaymentState::REVERSED && payment.created_ns == 0;
}

Status ApplyReversal(const HistoryStore& store, const HistoryKey& prefix, Payment& deposit) {
  std::string value;
  LOCKSTEP_ASSIGN_OR_RETURN(
      const bool is_reversed,
      store.Get(HistoryKey(prefix).Put64(0).Put64(deposit.id).Put32(0), value));
  deposit.state = is_reversed ? std::uint8_t{sbe::PaymentState::REVERSED} : deposit.state;
  return Status::Ok();
}

}  // namespace

void PutPaymentRow(const Payment& payment, std::uint32_t command_index, RowBatch& rows) {
  std::string value;
  EncodeStoredPayment(payment, value);
  const bool is_internal = payment.kind == sbe::PaymentKind::INTERNAL;
  rows.Put(PaymentsPrefix(is_internal ? payment.owner : payment.account, payment.kind)
               .Put64(static_cast<std::uint64_t>(payment.created_ns))
               .Put64(payment.id)
               .Put32(command_index),
           value);
}

void PutPaymentReport(std::span<const std::byte> event, RowBatch& rows) {
  PutPaymentRow(DecodePayment(event), 0, rows);
}

void PutWalletTransfer(std::span<const std::byte> event, RowBatch& rows) {
  auto posting = Decode<sbe::Posting>(event);
  if (posting.reason() != sbe::LedgerReason::WALLET_TRANSFER ||
      posting.book() != sbe::LedgerBook::FUTURES) {
    return;
  }
  const auto& header = posting.header();
  const auto kind =
      posting.amount() > 0 ? sbe::PaymentKind::TO_FUTURES : sbe::PaymentKind::FROM_FUTURES;
  PutPaymentRow({.id = static_cast<std::uint64_t>(header.position()),
                 .account = header.account(),
                 .owner = header.account(),
                 .amount = std::abs(posting.amount()),
                 .created_ns = header.timestampNs(),
                 .updated_ns = header.timestampNs(),
                 .asset = posting.asset(),
                 .kind = static_cast<std::uint8_t>(kind),
                 .state = sbe::PaymentState::CONFIRMED},
                header.commandIndex(), rows);
}

Result<bool> ScanPaymentRows(const HistoryStore& store, const PaymentQuery& query,
                             PaymentScan& scan) {
  const HistoryKey prefix =
      PaymentsPrefix(query.account.value(), static_cast<std::uint8_t>(query.kind));
  HistoryCursor cursor(store, prefix);
  const HistoryKey from =
      scan.next_key.empty() ? HistoryKey(prefix).Put64(static_cast<std::uint64_t>(query.end_ns) + 1)
                            : HistoryKey::FromBytes(scan.next_key);
  const std::size_t step_end = scan.examined + kRowsPerStep;
  for (bool has = query.end_ns >= 0 && cursor.SeekForPrev(from);
       has && scan.examined < BooksView::kMaxScannedPayments && scan.payments.size() < query.limit;
       ++scan.examined, has = cursor.Prev()) {
    if (scan.examined == step_end) {
      scan.next_key = cursor.key();
      return true;
    }
    Payment payment;
    LOCKSTEP_RETURN_IF_ERROR(DecodeStoredPayment(cursor.value(), payment));
    if (payment.created_ns < query.start_ns || IsReversalRow(payment)) {
      break;
    }
    // A manual credit has no network, and its id is no payment id.
    if (payment.kind == sbe::PaymentKind::DEPOSIT && payment.address.network.size() != 0) {
      LOCKSTEP_RETURN_IF_ERROR(ApplyReversal(store, prefix, payment));
    }
    if ((!query.matches || query.matches(payment)) && ++scan.matched > query.skip) {
      scan.payments.push_back(payment);
    }
  }
  LOCKSTEP_RETURN_IF_ERROR(cursor.status());
  return false;
}

}  // namespace lockstep
