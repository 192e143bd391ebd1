#include "history/folds/payment_rows.h"

#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <span>
#include <string>
#include <vector>

#include "history/records/history_records.h"
#include "history/store/keys.h"
#include "lockstep_sbe/LedgerBook.h"
#include "lockstep_sbe/LedgerReason.h"
#include "lockstep_sbe/PaymentKind.h"
#include "lockstep_sbe/PaymentState.h"
#include "lockstep_sbe/Posting.h"
#include "protocol/entry.h"

namespace lockstep {
namespace {

HistoryKey PaymentsPrefix(std::uint64_t owner, std::uint8_t kind) {
  return HistoryKey(HistoryTable::kPayments).Put64(owner).Put8(kind);
}

// `command_index` separates the wallet transfers of one log entry, which share their id.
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

}  // namespace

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

Result<std::vector<Payment>> ReadPayments(const HistoryStore& store, const PaymentQuery& query) {
  const HistoryKey prefix =
      PaymentsPrefix(query.account.value(), static_cast<std::uint8_t>(query.kind));
  HistoryCursor cursor(store, prefix);
  std::vector<Payment> payments;
  std::size_t matched = 0;
  bool has =
      query.end_ns >= 0 &&
      cursor.SeekForPrev(HistoryKey(prefix).Put64(static_cast<std::uint64_t>(query.end_ns) + 1));
  for (std::size_t scanned = 0;
       has && scanned < BooksView::kMaxScannedPayments && payments.size() < query.limit;
       ++scanned, has = cursor.Prev()) {
    Payment payment;
    LOCKSTEP_RETURN_IF_ERROR(DecodeStoredPayment(cursor.value(), payment));
    if (payment.created_ns < query.start_ns) {
      break;
    }
    if ((!query.matches || query.matches(payment)) && ++matched > query.skip) {
      payments.push_back(payment);
    }
  }
  LOCKSTEP_RETURN_IF_ERROR(cursor.status());
  return payments;
}

}  // namespace lockstep
