// The row formats of the store: each kind has one fixed record of little-endian numbers, whose
// first byte is the version. An order's two client ids follow its record.
// docs/reference/formats/history.md has the formats as tables.
//
// A record does not repeat the key's fields (account, symbol, ids, open time), and the Decode
// functions leave those fields unchanged.
// Errors: kUnimplemented for a version that this build does not know, kCorruption for a wrong size.
// The output is unusable after an error.
// Threads: any; the functions are stateless.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "base/int128.h"
#include "base/status.h"
#include "history/api/history.h"
#include "protocol/candle.h"
#include "protocol/custody.h"

namespace lockstep {

inline constexpr std::uint8_t kHistoryRecordVersion = 1;

// The order to which a client order id belongs.
struct StoredClientId {
  OrderId order_id;
  // When the id was assigned, rounded down to seconds. 0 in rows that older builds wrote.
  std::int64_t time_ns = 0;

  friend bool operator==(const StoredClientId&, const StoredClientId&) = default;
};

// Each function replaces the contents of `out`.
void EncodeOrder(const StoredOrder& order, std::string& out);
void EncodeChange(const StoredChange& change, std::string& out);
void EncodePrevention(const StoredPrevention& prevention, std::string& out);
void EncodeAmendment(const StoredAmendment& amendment, std::string& out);
void EncodeOrderList(const StoredOrderList& list, std::string& out);
void EncodeFill(const StoredFill& fill, std::string& out);
void EncodeTransfer(const StoredTransfer& transfer, std::string& out);
void EncodeTrade(const StoredTrade& trade, std::string& out);
void EncodeAggregateTrade(const StoredAggregateTrade& trade, std::string& out);
void EncodeClosing(const StoredClosing& closing, std::string& out);
void EncodeModification(const StoredModification& modification, std::string& out);
void EncodeMarginChange(const StoredMarginChange& change, std::string& out);
void EncodeOpenInterest(const StoredOpenInterest& interest, std::string& out);
void EncodeIncome(const StoredIncome& income, std::string& out);
void EncodeFunding(const StoredFunding& funding, std::string& out);
void EncodeCandle(const Candle& candle, std::string& out);
void EncodeClientId(const StoredClientId& id, std::string& out);
// A single number, such as a log position.
void EncodeNumber(std::uint64_t number, std::string& out);

[[nodiscard]] Status DecodeOrder(std::string_view bytes, StoredOrder& order);
[[nodiscard]] Status DecodeChange(std::string_view bytes, StoredChange& change);
[[nodiscard]] Status DecodePrevention(std::string_view bytes, StoredPrevention& prevention);
[[nodiscard]] Status DecodeAmendment(std::string_view bytes, StoredAmendment& amendment);
[[nodiscard]] Status DecodeOrderList(std::string_view bytes, StoredOrderList& list);
[[nodiscard]] Status DecodeFill(std::string_view bytes, StoredFill& fill);
[[nodiscard]] Status DecodeTransfer(std::string_view bytes, StoredTransfer& transfer);
[[nodiscard]] Status DecodeTrade(std::string_view bytes, StoredTrade& trade);
[[nodiscard]] Status DecodeAggregateTrade(std::string_view bytes, StoredAggregateTrade& trade);
// A short closing row has neither profit nor id; both are then 0.
[[nodiscard]] Status DecodeClosing(std::string_view bytes, StoredClosing& closing);
[[nodiscard]] Status DecodeModification(std::string_view bytes, StoredModification& modification);
[[nodiscard]] Status DecodeMarginChange(std::string_view bytes, StoredMarginChange& change);
[[nodiscard]] Status DecodeOpenInterest(std::string_view bytes, StoredOpenInterest& interest);
[[nodiscard]] Status DecodeIncome(std::string_view bytes, StoredIncome& income);
[[nodiscard]] Status DecodeFunding(std::string_view bytes, StoredFunding& funding);
[[nodiscard]] Status DecodeCandle(std::string_view bytes, Candle& candle);
[[nodiscard]] Status DecodeClientId(std::string_view bytes, StoredClientId& id);
[[nodiscard]] Status DecodeNumber(std::string_view bytes, std::uint64_t& number);

[[nodiscard]] constexpr bool IsOpenStatus(sbe::OrderStatus::Value status) {
  return status == sbe::OrderStatus::NEW || status == sbe::OrderStatus::PARTIALLY_FILLED ||
         status == sbe::OrderStatus::PENDING_NEW;
}

void EncodeBookTotals(Int128 debits, Int128 credits, std::string& out);
[[nodiscard]] Status DecodeBookTotals(std::string_view bytes, Int128& debits, Int128& credits);

void EncodeStoredPayment(const Payment& payment, std::string& out);
[[nodiscard]] Status DecodeStoredPayment(std::string_view bytes, Payment& payment);

}  // namespace lockstep
