// What an order has besides price and quantity if it has a trigger, belongs to a list, shows only a
// part of its quantity, or takes its price from the book.
//
// In NewOrder, CancelReplace and ExecutionReport these bytes are a TrailingRecord.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "protocol/trailing_record.h"

namespace lockstep {

// Binance's limits for trailingDelta, in basis points.
inline constexpr std::uint32_t kMinTrailingDelta = 10;
inline constexpr std::uint32_t kMaxTrailingDelta = 2'000;
// In how many parts the book may show an order, as Binance's ICEBERG_PARTS.
inline constexpr std::int64_t kMaxParts = 100;

// From which price level of the book an order takes its price, as one byte. 0: it names its price itself.
// From 1 on: the best level of its own side, the one behind it, and so on; from 128 on the same for the
// other side.
struct Peg {
  static constexpr std::uint8_t kMaxOffset = 100;

  bool is_opposite = false;
  std::uint8_t offset = 0;  // levels behind the best one

  [[nodiscard]] constexpr std::uint8_t Byte() const {
    return static_cast<std::uint8_t>((is_opposite ? kFirstOpposite : kFirstOwn) + offset);
  }
  static constexpr Peg From(std::uint8_t byte) {
    const bool is_opposite = byte >= kFirstOpposite;
    return {is_opposite,
            static_cast<std::uint8_t>(byte - (is_opposite ? kFirstOpposite : kFirstOwn))};
  }
  static constexpr bool IsValid(std::uint8_t byte) {
    return byte != 0 && From(byte).offset <= kMaxOffset;
  }

 private:
  static constexpr std::uint8_t kFirstOwn = 1;
  static constexpr std::uint8_t kFirstOpposite = 128;
};

struct OrderAttributes {
  std::int64_t stop_price;  // ticks
  std::int64_t working_ns;  // since when it may trade; 0: it waits. Not in commands
  // ---- only of an order whose trigger follows the price ----
  std::int64_t trailing_ns;      // since when; 0: not yet, or not any more. Not in commands
  std::uint32_t trailing_delta;  // in basis points
  std::uint8_t peg;              // Peg::Byte
  std::uint8_t reserved[3];
  // ---- only of an order that belongs to a list. Not in commands ----
  std::uint64_t list_id;
  // ---- only of an iceberg ----
  std::int64_t display_quantity;  // the most lots that the book shows at a time
  // ---- only of a pegged order. Not in commands ----
  std::int64_t named_price;  // ticks: the worst price that the command has named; 0: none
  // ---- only of an order in a perpetual contract ----
  std::uint8_t holding_side = 0;  // sbe::HoldingSide
  std::uint8_t reduce_only = 0;
  std::uint8_t in_contract = 0;  // 1: it is one. Not in commands
  std::uint8_t on_mark = 0;      // 1: its trigger waits for the mark, not for a trade
  std::uint8_t is_forced = 0;    // 1: a liquidation or a fund has placed it. Not in commands
  std::uint8_t reserved24[3] = {};
  std::int64_t profit = 0;  // what the reported trade has realised. Not in commands
  // Of an order with a trigger: the order that it has become. Of that one: the first. Not in commands
  std::uint64_t other_order_id = 0;
  // The notional of the account's orders in the book of this contract that may open a holding. An
  // order that is coming in does not count yet. Not in commands
  std::int64_t open_buys = 0;
  std::int64_t open_sells = 0;

  // How many bytes a report needs for them, and how many a command.
  [[nodiscard]] std::uint8_t Bytes() const {
    return (open_buys | open_sells) != 0 ? 96
           : other_order_id != 0         ? 80
           : in_contract != 0            ? 72
           : peg != 0                    ? 56
           : display_quantity != 0       ? 48
           : list_id != 0                ? 40
           : trailing_delta != 0         ? 32
                                         : 16;
  }
  [[nodiscard]] std::uint8_t BytesInCommand() const {
    return (holding_side | reduce_only | on_mark) != 0 ? 64
           : display_quantity != 0                     ? 48
           : (trailing_delta | peg) != 0               ? 32
                                                       : 8;
  }
};
static_assert(sizeof(OrderAttributes) == 96);

// The terms behind `data_fields` others. Requires a message with the shape of its template.
inline OrderAttributes TermsOf(std::span<const std::byte> message, int data_fields) {
  return TrailingRecord<OrderAttributes>(message, data_fields);
}

// The same for the message of a codec.
template <class Codec>
  requires requires(Codec codec) { codec.buffer(); }
OrderAttributes TermsOf(Codec& codec, int data_fields) {
  return TermsOf(std::as_bytes(std::span(codec.buffer(), codec.bufferLength())), data_fields);
}

}  // namespace lockstep
