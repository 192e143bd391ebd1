// An order's optional attributes beyond price and quantity: those of conditional, iceberg and
// pegged orders, of order lists and of perpetual contracts.
//
// NewOrder, CancelReplace and ExecutionReport carry them as a TrailingRecord, and history stores
// them in the same layout.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>

#include "protocol/trailing_record.h"

namespace lockstep {

// Binance's limits for trailingDelta, in basis points.
inline constexpr std::uint32_t kMinTrailingDelta = 10;
inline constexpr std::uint32_t kMaxTrailingDelta = 2'000;
// A conditional order with price protection expires if it triggers while the last price is further
// than this from the mark price. Binance calls it triggerProtect.
inline constexpr std::int64_t kPriceProtectionPpm = 50'000;
// The max number of parts of an iceberg order, like Binance's ICEBERG_PARTS.
inline constexpr std::int64_t kMaxParts = 100;

// The price level that an order is pegged to, encoded in one byte. 0 means not pegged. 1 is the
// best level on the order's own side, 2 the next level, and so on. Values from 128 count the same
// way on the opposite side.
struct Peg {
  static constexpr std::uint8_t kMaxOffset = 100;

  bool is_opposite = false;
  std::uint8_t offset = 0;  // levels away from the best price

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

// The client's own labels of a spot order, which the engine only returns. 0: none.
struct StrategyLabels {
  std::int64_t id = 0;
  std::int64_t type = 0;

  friend bool operator==(const StrategyLabels&, const StrategyLabels&) = default;
  [[nodiscard]] bool IsSet() const { return (id | type) != 0; }
};

// The TrailingRecord of a PlaceOrderList: for its working order, and its first and second leg.
using ListLabels = std::array<StrategyLabels, 3>;

struct OrderAttributes {
  std::int64_t stop_price = 0;  // ticks
  std::int64_t working_ns = 0;  // when the order started working; 0: not yet. Not in commands
  // ---- trailing stops only ----
  std::int64_t trailing_ns = 0;      // when trailing started; 0: not trailing. Not in commands
  std::uint32_t trailing_delta = 0;  // in basis points
  std::uint8_t peg = 0;              // Peg::Byte
  std::uint8_t reserved[3] = {};
  // ---- orders in an order list only. Not in commands ----
  std::uint64_t list_id = 0;
  // ---- iceberg orders only ----
  std::int64_t display_quantity = 0;  // max lots visible in the book at a time
  // ---- pegged orders only. Not in commands ----
  std::int64_t named_price = 0;  // ticks: the limit price given in the command; 0: none
  // ---- perpetual contracts only ----
  std::uint8_t holding_side = 0;  // sbe::HoldingSide
  std::uint8_t reduce_only = 0;
  std::uint8_t in_contract = 0;  // 1: an order in a contract. Not in commands
  std::uint8_t on_mark = 0;      // 1: triggers on the mark price, not the last price
  std::uint8_t is_forced = 0;    // 1: placed by a liquidation or fund. Not in commands
  // The next three are for conditional orders only.
  std::uint8_t post_only = 0;           // 1: triggering places a LIMIT_MAKER order
  std::uint8_t price_protect = 0;       // 1: expires if it triggers far from the mark price
  std::uint8_t ends_with_position = 0;  // 1: cancelled once there is nothing left to reduce
  std::int64_t profit = 0;              // realised PnL of the reported trade. Not in commands
  // Links a conditional order and the order that its trigger placed, both ways. Not in commands
  std::uint64_t other_order_id = 0;
  // The notional of the account's resting orders in this contract that may open a position,
  // excluding the incoming order. Not in commands
  std::int64_t open_buys = 0;
  std::int64_t open_sells = 0;
  std::int64_t expires_s = 0;  // the order expires at this Unix time in seconds; 0: never
  // ---- spot orders only ----
  StrategyLabels strategy = {};

  friend bool operator==(const OrderAttributes&, const OrderAttributes&) = default;

  [[nodiscard]] bool HasTrigger() const { return stop_price != 0 || trailing_delta != 0; }
  // Whether a command sets an attribute that any type of spot order may have.
  [[nodiscard]] bool HasModifier() const {
    return display_quantity != 0 || peg != 0 || strategy.IsSet();
  }
  // Whether a command sets an attribute that a spot order would silently lose.
  [[nodiscard]] bool NeedsContract() const {
    return expires_s != 0 || (post_only | price_protect | ends_with_position) != 0;
  }
  [[nodiscard]] bool IsPlain() const {
    return !HasTrigger() && !HasModifier() && list_id == 0 && in_contract == 0;
  }
  // A report's attributes without those that describe its trade or the account.
  [[nodiscard]] OrderAttributes OfOrder() const {
    OrderAttributes order = *this;
    order.profit = order.open_buys = order.open_sells = 0;
    return order;
  }

  // The encoded size of the attributes in a report (Bytes) and in a command (BytesInCommand).
  [[nodiscard]] std::uint8_t Bytes() const {
    return strategy.IsSet()                ? 120
           : expires_s != 0                ? 104
           : (open_buys | open_sells) != 0 ? 96
           : other_order_id != 0           ? 80
           : in_contract != 0              ? 72
           : peg != 0                      ? 56
           : display_quantity != 0         ? 48
           : list_id != 0                  ? 40
           : trailing_delta != 0           ? 32
                                           : 16;
  }
  [[nodiscard]] std::uint8_t BytesInCommand() const {
    const bool has_flags = (holding_side | reduce_only | on_mark) != 0 || NeedsContract();
    return strategy.IsSet()              ? 120
           : expires_s != 0              ? 104
           : has_flags                   ? 64
           : display_quantity != 0       ? 48
           : (trailing_delta | peg) != 0 ? 32
                                         : 8;
  }
};
static_assert(sizeof(OrderAttributes) == 120);

// Returns the attributes that follow `data_fields` other data fields. Requires a well-formed
// message.
inline OrderAttributes AttributesOf(std::span<const std::byte> message, int data_fields) {
  return TrailingRecord<OrderAttributes>(message, data_fields);
}

// Overload for the message that a codec wraps.
template <class Codec>
  requires requires(Codec codec) { codec.buffer(); }
OrderAttributes AttributesOf(Codec& codec, int data_fields) {
  return AttributesOf(std::as_bytes(std::span(codec.buffer(), codec.bufferLength())), data_fields);
}

// Appends the attributes to a command, after its other data fields. A plain order needs none.
template <class Codec>
void AppendAttributes(const OrderAttributes& attributes, Codec& codec) {
  // The shortest encoding has only the stop price.
  const std::uint8_t bytes = attributes.BytesInCommand();
  if (attributes.stop_price != 0 || bytes > sizeof(attributes.stop_price)) {
    codec.putTerms(reinterpret_cast<const char*>(&attributes), bytes);
  }
}

// Appends the labels to a PlaceOrderList, after its other data fields. Most lists have none.
template <class Codec>
void AppendLabels(const ListLabels& labels, Codec& codec) {
  if (labels != ListLabels{}) {
    codec.putLabels(reinterpret_cast<const char*>(labels.data()), sizeof(labels));
  }
}

}  // namespace lockstep
