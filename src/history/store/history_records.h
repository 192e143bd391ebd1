// The layout of rows in the store: for each kind one fixed record of little-endian numbers, whose
// first byte is the version. An order's two client ids follow its record.
//
// A record does not repeat what the key contains (account, symbol, ids, open time); the Decode
// functions leave these fields unchanged.
// Errors: kUnimplemented: this build does not know the version. kCorruption: the record has a wrong
// size. Do not use the row then.
// Threads: any; the functions have no state. docs/formats/history.md has the same as tables.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "base/status.h"
#include "history/api/history.h"
#include "protocol/candle.h"
#include "protocol/order_attributes.h"

namespace lockstep {

inline constexpr std::uint8_t kHistoryRecordVersion = 1;

// The order to which a client order id belongs.
struct StoredClientId {
  OrderId order_id;
  // When it got the id, in whole seconds. 0: not known, in rows of older programs.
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
void EncodeIncome(const StoredIncome& income, std::string& out);
void EncodeFunding(const StoredFunding& funding, std::string& out);
void EncodeCandle(const Candle& candle, std::string& out);
void EncodeClientId(const StoredClientId& id, std::string& out);
// One number: a position.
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
[[nodiscard]] Status DecodeClosing(std::string_view bytes, StoredClosing& closing);
[[nodiscard]] Status DecodeIncome(std::string_view bytes, StoredIncome& income);
[[nodiscard]] Status DecodeFunding(std::string_view bytes, StoredFunding& funding);
[[nodiscard]] Status DecodeCandle(std::string_view bytes, Candle& candle);
[[nodiscard]] Status DecodeClientId(std::string_view bytes, StoredClientId& id);
[[nodiscard]] Status DecodeNumber(std::string_view bytes, std::uint64_t& number);

// Sets what an order has besides the fields of every order.
void TakeTerms(const OrderAttributes& terms, StoredOrder& order);

// Whether an order with this status can still trade.
[[nodiscard]] constexpr bool IsOpenStatus(sbe::OrderStatus::Value status) {
  return status == sbe::OrderStatus::NEW || status == sbe::OrderStatus::PARTIALLY_FILLED ||
         status == sbe::OrderStatus::PENDING_NEW;
}

}  // namespace lockstep
