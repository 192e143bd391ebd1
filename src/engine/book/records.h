// The records in the engine's pools. They have a fixed layout and refer to each other by slot
// number (0: none), never by pointer.
#pragma once

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string_view>

#include "base/limits.h"
#include "base/strong_id.h"
#include "engine/memory/node_ref.h"

namespace lockstep {

// Values of the schema's enums, as in commands and records.
inline constexpr std::uint8_t kBuy = 1;
inline constexpr std::uint8_t kSell = 2;
inline constexpr std::uint8_t kLimit = 1;
inline constexpr std::uint8_t kMarket = 2;
inline constexpr std::uint8_t kLimitMaker = 3;
inline constexpr std::uint8_t kStopLoss = 4;
inline constexpr std::uint8_t kStopLossLimit = 5;
inline constexpr std::uint8_t kTakeProfit = 6;
inline constexpr std::uint8_t kTakeProfitLimit = 7;
inline constexpr std::uint8_t kGoodTillCancel = 1;
inline constexpr std::uint8_t kImmediateOrCancel = 2;
inline constexpr std::uint8_t kFillOrKill = 3;
// Self-trade prevention.
inline constexpr std::uint8_t kExpireTaker = 1;
inline constexpr std::uint8_t kExpireMaker = 2;
inline constexpr std::uint8_t kDecrement = 4;
inline constexpr std::uint8_t kTransfer = 5;

// Whether the price must rise to the trigger: stop losses follow the price, profits are taken against it.
constexpr bool WaitsForRise(std::uint8_t type, std::uint8_t side) {
  return (type == kStopLoss || type == kStopLossLimit) == (side == kBuy);
}
// Whether an order with a trigger names the worst price at which it trades.
constexpr bool HasLimit(std::uint8_t type) {
  return type == kStopLossLimit || type == kTakeProfitLimit;
}

// Where an open order is. Only those with a trigger, or in a list, are ever anywhere but in the book.
enum class Stage : std::uint8_t {
  kBook,      // or it is the taker
  kWaiting,   // for its trigger
  kReached,   // in the queue of those that will trade next
  kPending,   // until another order of its list is filled
  kReleased,  // in the same queue as kReached, because that order is filled
  kPicked,    // its trigger was reached by the price that is being looked at
  kDeferred,  // as kReached, but it cannot rest, so it waits for the end of a call
};

// One open or incoming order. Two cache lines: matching uses the first, reports use both.
struct Order {
  std::uint32_t next;            // the order after it in the queue of its price
  std::uint32_t previous;        // the order before it in the queue of its price
  std::uint32_t account;         // slot of the owner
  std::uint32_t account_symbol;  // owner and symbol
  std::uint64_t id;
  std::int64_t price_ticks;    // 0: MARKET, unless it comes from a list
  std::int64_t quantity_lots;  // total; 0: a MARKET order with a quote quantity
  std::int64_t leaves_lots;    // a MARKET order with a quote quantity: the executed lots, negative
  std::uint32_t older;         // neighbours by id among the orders of the same account and symbol
  std::uint32_t newer;
  std::uint8_t side;
  std::uint8_t type;
  std::uint8_t time_in_force;
  std::uint8_t self_trade_prevention;
  std::uint8_t client_id_length;
  Stage stage : 7;
  bool is_extended : 1;  // whether the tables of triggers have an entry for it
  std::uint16_t symbol;  // slot
  // ---- second line ----
  std::int64_t cumulative_quote;
  std::int64_t prevented_lots;
  std::int64_t created_ns;
  char client_id[limits::kMaxClientOrderIdBytes];
  std::uint32_t next_same_place;  // in the index by id

  [[nodiscard]] std::int64_t CumulativeLots() const {
    return quantity_lots - leaves_lots - prevented_lots;
  }
  [[nodiscard]] bool HasTrigger() const { return type > kLimitMaker; }
  // Side, type, time in force and self-trade prevention as one number.
  [[nodiscard]] std::uint32_t Kind() const {
    std::uint32_t kind = 0;
    std::memcpy(&kind, &side, sizeof(kind));
    return kind;
  }
  [[nodiscard]] std::string_view ClientId() const { return {client_id, client_id_length}; }
};
static_assert(sizeof(Order) == 128);
static_assert(offsetof(Order, type) == offsetof(Order, side) + 1 &&
              offsetof(Order, time_in_force) == offsetof(Order, side) + 2 &&
              offsetof(Order, self_trade_prevention) == offsetof(Order, side) + 3);

// All orders at one price of one side.
struct PriceLevel {
  std::uint32_t first;  // oldest order; 0: there are no orders at this price
  std::uint32_t last;
  std::int64_t total_lots;
};
static_assert(sizeof(PriceLevel) == 16);

// The place of a level that is outside its side's window.
struct FarLevel {
  std::uint32_t lower;  // neighbouring far levels of the same side, by price
  std::uint32_t higher;
  std::int64_t price_ticks;
  NodeRef node;  // the node of the price index that contains the level; none: the level is the root
  std::uint32_t reserved;
};
static_assert(sizeof(FarLevel) == 24);

// The open orders of one account on one symbol.
struct AccountSymbol {
  std::uint32_t account;  // slot
  std::uint32_t symbol;   // slot
  std::uint32_t oldest;   // open orders, by ascending id
  std::uint32_t newest;
  std::uint32_t open_count;
  std::uint32_t reserved;
};
static_assert(sizeof(AccountSymbol) == 24);

struct Account {
  std::uint64_t id;
  std::uint64_t private_sequence;
  std::uint64_t sequence_key;  // how much the digest changes with each private event
  std::uint8_t status;
  std::uint8_t reserved[3];
  std::uint32_t last_pair;  // slot of the AccountSymbol that it used last; 0: none
};
static_assert(sizeof(Account) == 32);

struct Asset {
  char name[16];
  std::uint32_t id;
  std::uint8_t scale;
  std::uint8_t reserved[3];
};
static_assert(sizeof(Asset) == 24);

// 0 switches a filter off. Units as in the schema.
struct Filters {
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
};
static_assert(sizeof(Filters) == 88);

// The part of a symbol that a snapshot contains unchanged.
struct SymbolRecord {
  char name[16];
  std::uint32_t id;
  std::uint32_t base_asset;   // slot
  std::uint32_t quote_asset;  // slot
  std::int32_t maker_fee_ppm;
  std::int32_t taker_fee_ppm;
  std::uint8_t price_scale;
  std::uint8_t quantity_scale;
  std::uint8_t status;
  std::uint8_t reserved;
  Filters filters;
  std::uint64_t last_order_id;
  std::uint64_t last_trade_id;
  std::uint64_t last_aggregate_trade_id;
  std::uint64_t last_execution_id;
  std::uint64_t sequence;
  std::int64_t last_price_ticks;
  std::uint64_t history_hash;  // covers every change of the book, in order
};
static_assert(sizeof(SymbolRecord) == 184);

}  // namespace lockstep
