// The open orders that may only reduce a position, by (account, symbol) pair and side. With this
// index, a fill need not visit its owner's other orders.
//
// Shape: unsorted lists that follow from the open orders. Their sequence may differ between
// replicas, so no result may depend on it.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>

#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/memory/arena.h"

namespace lockstep {

class ReducingOrders {
 public:
  // The arrays have the sell orders first. The orders of one side all close the same position.
  struct OfPair {
    std::array<std::int64_t, 2> needed_lots;  // a position of this size covers any one order
    std::array<OrderSlot, 2> first;
    std::uint32_t count;
    std::array<bool, 2> awaits_position;  // an order may have Tie::kAwaitsPosition
    bool has_traded;                      // as a maker, with the current taker
  };

  static std::size_t ArenaBytes(std::size_t max_pairs, std::size_t order_slots) {
    return Arena::BytesFor<OfPair>(max_pairs + 1) + Arena::BytesFor<Links>(order_slots + 1);
  }
  ReducingOrders(Arena& arena, std::size_t max_pairs, std::size_t order_slots)
      : pairs_(arena.Array<OfPair>(max_pairs + 1)), links_(arena.Array<Links>(order_slots + 1)) {}

  [[nodiscard]] OfPair& operator[](std::uint32_t pair) { return pairs_[pair]; }
  [[nodiscard]] const OfPair& operator[](std::uint32_t pair) const { return pairs_[pair]; }

  void Add(OrderSlot slot, const Order& order) {
    OfPair& pair = pairs_[order.account_symbol];
    OrderSlot& first = pair.first[order.side & 1U];
    links_[slot] = {.previous = kNoOrder, .next = first};
    links_[first].previous = slot;
    first = slot;
    ++pair.count;
  }
  void Remove(OrderSlot slot, const Order& order) {
    OfPair& pair = pairs_[order.account_symbol];
    const auto [previous, next] = links_[slot];
    (previous != kNoOrder ? links_[previous].next : pair.first[order.side & 1U]) = next;
    links_[next].previous = previous;
    --pair.count;
  }
  // The order now needs a position of this size.
  void Need(const Order& order, std::int64_t lots) {
    std::int64_t& needed = pairs_[order.account_symbol].needed_lots[order.side & 1U];
    needed = std::max(needed, lots);
  }
  void AwaitPosition(const Order& order) {
    pairs_[order.account_symbol].awaits_position[order.side & 1U] = true;
  }

  template <class Visitor>
  void ForEach(std::uint32_t pair, std::uint8_t side, const Visitor& visitor) const {
    for (OrderSlot slot = pairs_[pair].first[side & 1U]; slot != kNoOrder;
         slot = links_[slot].next) {
      visitor(slot);
    }
  }

 private:
  struct Links {
    OrderSlot previous;
    OrderSlot next;
  };

  OfPair* pairs_;
  Links* links_;  // by order slot
};

}  // namespace lockstep
