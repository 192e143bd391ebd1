// The records that describe a symbol migrating to another cluster, as carried by SymbolPart,
// ImportChunk and ImportAhead (docs/reference/matching.md).
//
// Clusters on different versions may exchange these records, so their layout never changes. New
// fields use reserved bytes, which are 0. Fields are little-endian. The first byte is the kind.
#pragma once

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>

#include "base/limits.h"
#include "lockstep_sbe/CancelOrderList.h"
#include "lockstep_sbe/NewOrder.h"
#include "lockstep_sbe/RejectReason.h"
#include "protocol/order_attributes.h"

namespace lockstep {

inline constexpr std::size_t kSymbolPartBytes = 160;

enum class SymbolPartKind : std::uint8_t {
  kSymbol = 1,
  kFilters = 2,
  kOrder = 3,
  kRequest = 4,
  kHistory = 5,
  kList = 6,
  kIceberg = 7,
  kAuction = 8,
  kCountdown = 9,
};

struct MigratedAsset {
  char name[16];
  std::uint32_t id;
  std::uint8_t scale;
  std::uint8_t reserved[3];
};

struct MigratedSymbol {
  static constexpr SymbolPartKind kKind = SymbolPartKind::kSymbol;
  SymbolPartKind kind;
  std::uint8_t price_scale;
  std::uint8_t quantity_scale;
  std::uint8_t status;  // TradingStatus before the migration
  std::uint32_t id;
  std::int32_t maker_fee_ppm;
  std::int32_t taker_fee_ppm;
  char name[16];
  MigratedAsset base;
  MigratedAsset quote;
  std::uint64_t last_order_id;
  std::uint64_t last_trade_id;
  std::uint64_t last_aggregate_trade_id;
  std::uint64_t last_execution_id;
  std::uint64_t sequence;
  std::int64_t last_price_ticks;
  std::uint64_t history_hash;
  // In transit only: the source's log position that the parts received so far reflect.
  std::int64_t copied;
  std::uint8_t is_full_copy;  // in transit only; 1: all orders follow, so discard earlier ones
  std::uint8_t reserved[7];
  std::int64_t delist_ns;  // 0: no delisting
};
static_assert(sizeof(MigratedSymbol) == kSymbolPartBytes);

// Units as in the schema's SymbolFilters.
struct MigratedFilters {
  static constexpr SymbolPartKind kKind = SymbolPartKind::kFilters;
  SymbolPartKind kind;
  std::uint8_t reserved[7];
  std::int64_t min_price_ticks;
  std::int64_t max_price_ticks;
  std::int64_t tick_multiple;
  std::int64_t min_quantity_lots;
  std::int64_t max_quantity_lots;
  std::int64_t lot_multiple;
  std::int64_t min_notional;
  std::int64_t max_notional;
  std::uint32_t bid_up_ppm;
  std::uint32_t bid_down_ppm;
  std::uint32_t ask_up_ppm;
  std::uint32_t ask_down_ppm;
  std::uint32_t max_open_orders;
  std::uint32_t price_range_ppm;
  std::int64_t max_position;  // SymbolLimits
  std::uint32_t max_trigger_orders;
  std::uint32_t max_icebergs;
  std::uint32_t max_order_lists;
  std::uint8_t reserved3[44];
};
static_assert(sizeof(MigratedFilters) == kSymbolPartBytes);

// An open order and its locked funds.
struct MigratedOrder {
  static constexpr SymbolPartKind kKind = SymbolPartKind::kOrder;
  SymbolPartKind kind = kKind;
  std::uint8_t side = 0;
  std::uint8_t type = 0;
  std::uint8_t time_in_force = 0;
  std::uint8_t self_trade_prevention = 0;
  std::uint8_t client_id_length = 0;
  std::uint8_t account_status = 0;  // may still change, so the hash excludes it; 0: unknown
  std::uint8_t is_placed = 0;       // in transit only; 1: queued directly behind `before`
  std::uint64_t account = 0;
  std::uint64_t id = 0;
  std::int64_t price_ticks = 0;
  std::int64_t leaves_lots = 0;  // 0: no longer open
  std::int64_t quantity_lots = 0;
  std::int64_t cumulative_quote = 0;
  std::int64_t prevented_lots = 0;
  std::int64_t created_ns = 0;
  char client_id[limits::kMaxClientOrderIdBytes] = {};
  std::uint32_t locked_asset = 0;  // asset id; the target recalculates the lock
  std::int64_t locked = 0;
  std::uint64_t before = 0;  // in transit only: the order ahead in the queue; 0: none
  // ---- conditional orders only ----
  std::int64_t stop_ticks = 0;
  std::int64_t working_ns = 0;  // when the order started working; 0: not yet
  // 0: in the book; 1: untriggered; 2: triggered, trades next; 3: pending on another order of its
  // list; 4: that order has filled, enters next; 6: waiting for the end of an auction.
  std::uint8_t stage = 0;
  std::uint8_t is_listed = 0;  // 1: part of an order list, whose record follows all orders
  // 1: a MigratedIceberg follows, and the amounts here cover only the visible part.
  std::uint8_t has_iceberg = 0;
  // 1: the order's totals are rounded once. A target ignores this unless its symbol rounds once.
  std::uint8_t rounds_once = 0;
  std::uint32_t trailing_delta = 0;  // in basis points; 0: not a trailing stop
  // Holds Carry() or ExtremeTicks(). Only an order in the book has traded, and only one outside the
  // book can trail, so no order needs both.
  std::int64_t extreme_or_carry = 0;

  [[nodiscard]] bool HasCarry() const { return rounds_once != 0 && stage == 0; }
  // The fraction of a quote unit that the order's fills have left over.
  [[nodiscard]] std::int64_t Carry() const { return HasCarry() ? extreme_or_carry : 0; }
  // The extreme price that a trailing stop has seen since working_ns; 0: not trailing.
  [[nodiscard]] std::int64_t ExtremeTicks() const { return HasCarry() ? 0 : extreme_or_carry; }
};
static_assert(sizeof(MigratedOrder) == kSymbolPartBytes);

// The additional fields of an iceberg, pegged or labelled order.
struct MigratedIceberg {
  static constexpr SymbolPartKind kKind = SymbolPartKind::kIceberg;
  SymbolPartKind kind = kKind;
  std::uint8_t peg = 0;  // Peg::Byte; 0: not pegged
  std::uint8_t reserved[6] = {};
  std::uint64_t id = 0;           // order id
  std::int64_t display_lots = 0;  // max visible quantity; 0: all
  std::int64_t hidden_lots = 0;   // currently hidden
  std::int64_t named_ticks = 0;   // a pegged order's limit price; 0: none
  StrategyLabels strategy = {};
  std::uint8_t reserved2[104] = {};
};
static_assert(sizeof(MigratedIceberg) == kSymbolPartBytes);

// ---- an order's attributes in its two parts. A new attribute needs a line in each direction ----

// Requires that `extreme_or_carry` is set.
inline void PutAttributes(const OrderAttributes& attributes, MigratedOrder& part) {
  part.stop_ticks = attributes.stop_price;
  part.working_ns = part.ExtremeTicks() != 0 ? attributes.trailing_ns : attributes.working_ns;
  part.trailing_delta = attributes.trailing_delta;
}

inline void PutAttributes(const OrderAttributes& attributes, MigratedIceberg& part) {
  part.peg = attributes.peg;
  part.display_lots = attributes.display_quantity;
  part.named_ticks = attributes.named_price;
  part.strategy = attributes.strategy;
}

inline OrderAttributes AttributesOf(const MigratedOrder& part) {
  OrderAttributes attributes{};
  attributes.stop_price = part.stop_ticks;
  attributes.trailing_delta = part.trailing_delta;
  (part.ExtremeTicks() != 0 ? attributes.trailing_ns : attributes.working_ns) = part.working_ns;
  return attributes;
}

// Adds the second part's fields to the attributes of the first.
inline OrderAttributes AttributesOf(const MigratedIceberg& part, OrderAttributes attributes) {
  attributes.peg = part.peg;
  attributes.display_quantity = part.display_lots;
  attributes.named_price = part.named_ticks;
  attributes.strategy = part.strategy;
  return attributes;
}

// ---- the other parts ----

// The symbol's auction state. Sent only if there is any.
struct MigratedAuction {
  static constexpr SymbolPartKind kKind = SymbolPartKind::kAuction;
  SymbolPartKind kind;
  std::uint8_t is_extended;
  std::uint8_t reserved[6];
  std::int64_t ends_ns;
  std::int64_t reference_ticks;
  std::uint8_t reserved2[136];
};
static_assert(sizeof(MigratedAuction) == kSymbolPartBytes);

// The countdown of an account that has orders in the symbol. It follows all orders.
struct MigratedCountdown {
  static constexpr SymbolPartKind kKind = SymbolPartKind::kCountdown;
  SymbolPartKind kind = kKind;
  std::uint8_t reserved[7] = {};
  std::uint64_t account = 0;
  // These two may still change, so the hash excludes them.
  std::int64_t ends_ns = 0;     // 0: stopped
  std::int64_t renewed_ns = 0;  // 0: not during this migration; INT64_MAX: it has expired
  std::uint8_t reserved2[128] = {};
};
static_assert(sizeof(MigratedCountdown) == kSymbolPartBytes);

// An order list with open orders.
struct MigratedList {
  static constexpr SymbolPartKind kKind = SymbolPartKind::kList;
  SymbolPartKind kind;
  std::uint8_t count;          // number of orders
  std::uint8_t open;           // bit 0: the first order is open, and so on
  std::uint8_t working;        // 1: the first order's fill activates the others; 2: and funds them
  std::uint8_t shares;         // 1: the last two orders share one lock
  std::uint8_t id_lengths[3];  // client id lengths: the list's, then those of finished orders
  std::uint64_t account;
  std::uint64_t id;
  std::uint64_t first_order;  // order id; the other ids are consecutive
  std::int64_t created_ns;
  std::int64_t locked;
  char client_ids[3][limits::kMaxClientOrderIdBytes];
  std::uint32_t reserved;
};
static_assert(sizeof(MigratedList) == kSymbolPartBytes);

// The cached result of a request.
struct MigratedRequest {
  static constexpr SymbolPartKind kKind = SymbolPartKind::kRequest;
  SymbolPartKind kind;
  std::uint8_t is_sequenced;  // 1: request_id_low is a sequence number
  std::uint8_t order_status;
  std::uint8_t cancel_reason;
  std::uint16_t reason;
  std::uint16_t template_id;
  std::uint64_t account;
  std::uint64_t request_id_high;
  std::uint64_t request_id_low;
  std::int64_t position;
  std::uint64_t order_id;
  std::int64_t cumulative_lots;
  std::int64_t cumulative_quote;
  std::uint16_t command_index;
  std::uint8_t reserved[94];
};
static_assert(sizeof(MigratedRequest) == kSymbolPartBytes);

// A fragment of a history row (docs/reference/formats/history.md). A row's fragments are
// consecutive. Joined, they hold the length of the row's name (1 byte), the name and the record.
struct MigratedHistory {
  static constexpr SymbolPartKind kKind = SymbolPartKind::kHistory;
  static constexpr std::size_t kMaxBytes = 152;
  SymbolPartKind kind;
  std::uint8_t is_first;
  std::uint8_t is_last;
  std::uint8_t length;  // used bytes
  std::uint8_t reserved[4];
  char bytes[kMaxBytes];
};
static_assert(sizeof(MigratedHistory) == kSymbolPartBytes);

// Whether the result must migrate with the symbol. Results of non-order commands stay on the
// cluster that executed them. The two excluded rejects are not final: the request may still execute
// elsewhere.
constexpr bool MustMigrate(const MigratedRequest& request) {
  return request.template_id >= sbe::NewOrder::sbeTemplateId() &&
         request.template_id <= sbe::CancelOrderList::sbeTemplateId() &&
         request.reason != sbe::RejectReason::FUNDS_MISSING &&
         request.reason != sbe::RejectReason::SYMBOL_MOVES;
}

// Reads the part as a `Part` record. Requires kSymbolPartBytes bytes.
template <class Part>
Part PartAs(std::span<const std::byte> bytes) {
  Part part;
  std::memcpy(&part, bytes.data(), sizeof(part));
  return part;
}

inline SymbolPartKind KindOfPart(std::span<const std::byte> bytes) {
  return static_cast<SymbolPartKind>(bytes.front());
}

template <class Part>
std::span<const std::byte> BytesOfPart(const Part& part) {
  static_assert(sizeof(Part) == kSymbolPartBytes);
  return std::as_bytes(std::span<const Part, 1>(&part, 1));
}

}  // namespace lockstep
