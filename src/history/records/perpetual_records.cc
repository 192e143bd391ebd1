// The rows that only perpetuals have.
#include <array>
#include <cstdint>
#include <cstring>
#include <string>
#include <string_view>

#include "base/status.h"
#include "history/records/history_records.h"
#include "history/records/record_bytes.h"

namespace lockstep {
namespace {

struct IncomeRecord {
  std::uint8_t version;
  std::array<std::uint8_t, 7> reserved;
  std::int64_t amount;
  std::uint64_t trade_id;
  std::int64_t time_ns;
};
static_assert(sizeof(IncomeRecord) == 32);

struct ClosingRecord {
  std::uint8_t version;
  std::uint8_t holding_side;
  std::array<std::uint8_t, 6> reserved;
  std::int64_t quantity;
  std::int64_t notional;
  std::int64_t time_ns;
};
static_assert(sizeof(ClosingRecord) == 32);

// Follows the ClosingRecord, except in rows that older builds wrote.
struct ClosingTradeRecord {
  std::int64_t profit;
  std::uint64_t id;
};

struct ModificationRecord {
  std::uint8_t version;
  std::array<std::uint8_t, 3> reserved;
  std::uint32_t count;
  std::int64_t old_price;
  std::int64_t new_price;
  std::int64_t old_quantity;
  std::int64_t new_quantity;
  std::int64_t time_ns;
};
static_assert(sizeof(ModificationRecord) == 48);

struct MarginChangeRecord {
  std::uint8_t version;
  std::uint8_t holding_side;
  std::array<std::uint8_t, 6> reserved;
  std::int64_t amount;
  std::int64_t time_ns;
};
static_assert(sizeof(MarginChangeRecord) == 24);

struct OpenInterestRecord {
  std::uint8_t version;
  std::array<std::uint8_t, 7> reserved;
  std::int64_t quantity;
  std::int64_t mark;
};
static_assert(sizeof(OpenInterestRecord) == 24);

struct FundingRecord {
  std::uint8_t version;
  std::array<std::uint8_t, 7> reserved;
  std::int64_t rate;
  std::int64_t mark;
};
static_assert(sizeof(FundingRecord) == 24);

}  // namespace

void EncodeIncome(const StoredIncome& income, std::string& out) {
  PutRecord(IncomeRecord{.version = kHistoryRecordVersion,
                         .reserved = {},
                         .amount = income.amount,
                         .trade_id = income.trade_id.value(),
                         .time_ns = income.time_ns},
            out);
}

Status DecodeIncome(std::string_view bytes, StoredIncome& income) {
  IncomeRecord record{};
  Status status = ReadRecord(bytes, record);
  income.amount = record.amount;
  income.trade_id = TradeId(record.trade_id);
  income.time_ns = record.time_ns;
  return status;
}

void EncodeClosing(const StoredClosing& closing, std::string& out) {
  PutRecord(ClosingRecord{.version = kHistoryRecordVersion,
                          .holding_side = static_cast<std::uint8_t>(closing.holding_side),
                          .reserved = {},
                          .quantity = closing.quantity,
                          .notional = closing.notional,
                          .time_ns = closing.time_ns},
            out);
  const ClosingTradeRecord trade{.profit = closing.profit, .id = closing.id};
  out.append(reinterpret_cast<const char*>(&trade), sizeof(trade));
  if (closing.trade_id != 0) {
    out.append(reinterpret_cast<const char*>(&closing.trade_id), sizeof(closing.trade_id));
  }
}

Status DecodeClosing(std::string_view bytes, StoredClosing& closing) {
  ClosingRecord record{};
  ClosingTradeRecord trade{};
  closing.trade_id = 0;
  if (bytes.size() == sizeof(record) + sizeof(trade) + sizeof(closing.trade_id)) {
    std::memcpy(&closing.trade_id, &bytes[sizeof(record) + sizeof(trade)],
                sizeof(closing.trade_id));
    bytes.remove_suffix(sizeof(closing.trade_id));
  }
  if (bytes.size() == sizeof(record) + sizeof(trade)) {
    std::memcpy(&trade, bytes.data() + sizeof(record), sizeof(trade));
    bytes.remove_suffix(sizeof(trade));
  }
  Status status = ReadRecord(bytes, record);
  closing.holding_side = static_cast<sbe::HoldingSide::Value>(record.holding_side);
  closing.quantity = record.quantity;
  closing.notional = record.notional;
  closing.time_ns = record.time_ns;
  closing.profit = trade.profit;
  closing.id = trade.id;
  return status;
}

void EncodeModification(const StoredModification& modification, std::string& out) {
  PutRecord(ModificationRecord{.version = kHistoryRecordVersion,
                               .reserved = {},
                               .count = modification.count,
                               .old_price = modification.old_price,
                               .new_price = modification.new_price,
                               .old_quantity = modification.old_quantity,
                               .new_quantity = modification.new_quantity,
                               .time_ns = modification.time_ns},
            out);
}

Status DecodeModification(std::string_view bytes, StoredModification& modification) {
  ModificationRecord record{};
  Status status = ReadRecord(bytes, record);
  modification.count = record.count;
  modification.old_price = record.old_price;
  modification.new_price = record.new_price;
  modification.old_quantity = record.old_quantity;
  modification.new_quantity = record.new_quantity;
  modification.time_ns = record.time_ns;
  return status;
}

void EncodeMarginChange(const StoredMarginChange& change, std::string& out) {
  PutRecord(MarginChangeRecord{.version = kHistoryRecordVersion,
                               .holding_side = static_cast<std::uint8_t>(change.holding_side),
                               .reserved = {},
                               .amount = change.amount,
                               .time_ns = change.time_ns},
            out);
}

Status DecodeMarginChange(std::string_view bytes, StoredMarginChange& change) {
  MarginChangeRecord record{};
  Status status = ReadRecord(bytes, record);
  change.holding_side = static_cast<sbe::HoldingSide::Value>(record.holding_side);
  change.amount = record.amount;
  change.time_ns = record.time_ns;
  return status;
}

void EncodeOpenInterest(const StoredOpenInterest& interest, std::string& out) {
  PutRecord(OpenInterestRecord{.version = kHistoryRecordVersion,
                               .reserved = {},
                               .quantity = interest.quantity,
                               .mark = interest.mark},
            out);
}

Status DecodeOpenInterest(std::string_view bytes, StoredOpenInterest& interest) {
  OpenInterestRecord record{};
  Status status = ReadRecord(bytes, record);
  interest.quantity = record.quantity;
  interest.mark = record.mark;
  return status;
}

void EncodeFunding(const StoredFunding& funding, std::string& out) {
  PutRecord(FundingRecord{.version = kHistoryRecordVersion,
                          .reserved = {},
                          .rate = funding.rate,
                          .mark = funding.mark},
            out);
}

Status DecodeFunding(std::string_view bytes, StoredFunding& funding) {
  FundingRecord record{};
  Status status = ReadRecord(bytes, record);
  funding.rate = record.rate;
  funding.mark = record.mark;
  return status;
}

}  // namespace lockstep
