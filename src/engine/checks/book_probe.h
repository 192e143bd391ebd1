// Reads the book to predict what an order would do, without changing anything.
#pragma once

#include <algorithm>
#include <cstdint>

#include "engine/book/order_book.h"
#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/state/engine_state.h"
#include "engine/state/new_order.h"
#include "engine/state/order_table.h"

namespace lockstep {

// What a taker would execute now.
struct Executable {
  std::int64_t lots = 0;
  Int128 quote = 0;     // what a buyer would pay, or a seller would receive before fees
  bool is_cut = false;  // the taker would go on, but has met as many makers as it may
};

enum class ProbeDepth : std::uint8_t {
  kWhole,
  // Since rules 9, a spot order's probe ends with the first fill that its account could not pay,
  // even with its locked funds. The order then fails the check of its balance.
  kAffordable,
};

// Follows the matching rules, with self-trade prevention and icebergs. Uses OrderTable::scratch.
[[nodiscard]] Executable ProbeBook(const EngineState& state, AccountSlot account,
                                   const Symbol& symbol, const OrderRequest& request,
                                   ProbeDepth depth = ProbeDepth::kAffordable);

// Whether the maker belongs to the account, or to another account in its trade group.
[[nodiscard]] inline bool IsSelfTrade(const EngineState& state, OrderSlot maker,
                                      AccountSlot account) {
  const AccountSlot owner = state.orders[maker].account;
  return owner == account ||
         (state.profiles.HasGroups() && state.profiles.AreInOneGroup(owner, account));
}

// Whether a prevented match between the maker and a taker with this account and self-trade
// prevention mode still exchanges the assets (mode TRANSFER).
[[nodiscard]] bool TransfersInstead(const OrderTable& orders, OrderSlot maker, AccountSlot account,
                                    std::uint8_t mode);

// Whether the bids at this price, with `lots` more, total at most kMaxAmount. A lot may cost far
// less than one quote unit, so the buyers' funds alone do not bound that total.
[[nodiscard, gnu::noinline]] bool HasRoomForBid(const OrderBook& book, const Symbol& symbol,
                                                std::int64_t price_ticks, std::int64_t lots);
// Whether a new order would be a bid without room at its price. A stop is checked when it triggers.
[[nodiscard]] inline bool IsLevelFull(const OrderTable& orders, const Symbol& symbol,
                                      const OrderRequest& request) {
  return symbol.rounds_once && request.side == kBuy && request.MayRest() && !request.HasTrigger() &&
         !HasRoomForBid(orders.book(), symbol, request.price_ticks, request.quantity_lots);
}
// The same for an open order that is about to enter the book.
[[nodiscard]] inline bool IsLevelFull(const OrderTable& orders, const Symbol& symbol,
                                      OrderSlot slot) {
  const Order& order = orders[slot];
  return symbol.rounds_once && order.side == kBuy && order.time_in_force == kGoodTillCancel &&
         !HasRoomForBid(orders.book(), symbol, order.price_ticks, orders.OpenLots(slot));
}

// The current price of the level that `peg` (a Peg::Byte) names; 0 if the book has no such level.
[[nodiscard]] std::int64_t FindPegPrice(const OrderBook& book, const Symbol& symbol,
                                        std::uint8_t side, std::uint8_t peg);

// The less aggressive of two prices for an order on `side`.
[[nodiscard]] inline std::int64_t MorePassive(std::uint8_t side, std::int64_t a, std::int64_t b) {
  return side == kBuy ? std::min(a, b) : std::max(a, b);
}

// The worst price at which an order without a limit may trade: 5 % beyond `trigger`.
[[nodiscard]] std::int64_t ProtectionPrice(const Symbol& symbol, std::uint8_t side,
                                           std::int64_t trigger);

}  // namespace lockstep
