// The rows of transfers, payments and the ledger's totals.
#include <array>
#include <bit>
#include <cstdint>
#include <string>
#include <string_view>

#include "base/int128.h"
#include "base/status.h"
#include "history/records/history_records.h"
#include "history/records/record_bytes.h"

namespace lockstep {
namespace {

using Int128Bytes = std::array<std::uint8_t, sizeof(Int128)>;

struct BookTotalsRecord {
  std::uint8_t version;
  Int128Bytes debits;
  Int128Bytes credits;
};
static_assert(sizeof(BookTotalsRecord) == 33);

struct TransferRecord {
  std::uint8_t version;
  std::uint8_t state;
  std::uint16_t timeline_tag;
  std::uint32_t asset;
  std::int64_t amount;
  std::int64_t time_ns;
};
static_assert(sizeof(TransferRecord) == 24);

}  // namespace

void EncodeTransfer(const StoredTransfer& transfer, std::string& out) {
  PutRecord(TransferRecord{.version = kHistoryRecordVersion,
                           .state = static_cast<std::uint8_t>(transfer.state),
                           .timeline_tag = transfer.timeline_tag,
                           .asset = transfer.asset.value(),
                           .amount = transfer.amount,
                           .time_ns = transfer.time_ns},
            out);
}

Status DecodeTransfer(std::string_view bytes, StoredTransfer& transfer) {
  TransferRecord record{};
  LOCKSTEP_RETURN_IF_ERROR(ReadRecord(bytes, record));
  transfer.state = static_cast<sbe::TransferState::Value>(record.state);
  transfer.asset = AssetId(record.asset);
  transfer.amount = record.amount;
  transfer.time_ns = record.time_ns;
  transfer.timeline_tag = record.timeline_tag;
  return Status::Ok();
}

void EncodeBookTotals(Int128 debits, Int128 credits, std::string& out) {
  PutRecord(BookTotalsRecord{.version = kHistoryRecordVersion,
                             .debits = std::bit_cast<Int128Bytes>(debits),
                             .credits = std::bit_cast<Int128Bytes>(credits)},
            out);
}

Status DecodeBookTotals(std::string_view bytes, Int128& debits, Int128& credits) {
  BookTotalsRecord record{};
  LOCKSTEP_RETURN_IF_ERROR(ReadRecord(bytes, record));
  debits = std::bit_cast<Int128>(record.debits);
  credits = std::bit_cast<Int128>(record.credits);
  return Status::Ok();
}

// Drops the trailing zeros, because a transfer has none of the texts that make up most of a Payment.
void EncodeStoredPayment(const Payment& payment, std::string& out) {
  const auto fields = std::bit_cast<std::array<char, sizeof(Payment)>>(payment);
  PutRecord(kHistoryRecordVersion, out);
  out.append(fields.data(), fields.size());
  out.resize(out.find_last_not_of('\0') + 1);
}

Status DecodeStoredPayment(std::string_view bytes, Payment& payment) {
  std::uint8_t version = 0;
  LOCKSTEP_RETURN_IF_ERROR(ReadRecordStart(bytes, version));
  std::array<char, sizeof(Payment)> fields{};
  if (bytes.size() > sizeof(version) + fields.size()) {
    return {StatusCode::kCorruption, "history: a payment's row is too long"};
  }
  bytes.copy(fields.data(), fields.size(), sizeof(version));
  payment = std::bit_cast<Payment>(fields);
  return Status::Ok();
}

}  // namespace lockstep
