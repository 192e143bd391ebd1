// The lists of orders of which one expires when another trades, or which wait for another to be filled.
// This class stores them and finds them by their ids; contingent_orders.cc has what they do.
//
// Shape: a pool, and one index with two entries for each list: by its id, and by its client id.
// Cost: O(1).
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string_view>

#include "base/limits.h"
#include "engine/memory/arena.h"
#include "engine/memory/hash_index.h"
#include "engine/memory/slot_pool.h"

namespace lockstep {

// The most orders of one list: one that must be filled first, and two of which one will expire.
inline constexpr std::size_t kMaxListed = 3;

struct OrderList {
  struct ClientId {
    std::uint8_t length;
    char text[limits::kMaxClientOrderIdBytes];

    [[nodiscard]] std::string_view view() const { return {text, length}; }
    void Set(std::string_view name) {
      length = static_cast<std::uint8_t>(name.size());
      name.copy(text, sizeof(text));
    }
  };

  std::uint64_t id;
  std::uint64_t first_order;  // the ids of its orders follow each other
  std::int64_t created_ns;
  std::int64_t locked;               // for its orders together, besides what each has locked itself
  std::uint32_t account_symbol;      // slot
  std::uint32_t orders[kMaxListed];  // slots; 0: it has ended
  std::uint8_t count;
  bool has_working;    // the others come in when the first order is filled
  bool pays;           // and sell what it has bought
  bool shares;         // the last two have one lock together, and one of them will expire
  ClientId client_id;  // of the list
  ClientId order_ids[kMaxListed];

  // How snapshots and moves name it: 0: without a working order, 1: with one, 2: which pays the others.
  [[nodiscard]] std::uint8_t Working() const {
    return static_cast<std::uint8_t>(has_working) + static_cast<std::uint8_t>(pays);
  }
  void SetWorking(std::uint8_t working) {
    has_working = working != 0;
    pays = working > 1;
  }

  // Place of an order that belongs to the list.
  [[nodiscard]] std::size_t PlaceOf(std::uint32_t order) const {
    std::size_t place = 0;
    while (orders[place] != order) {
      ++place;
    }
    return place;
  }
  // One of those that are not the working order; 0: it has ended. While the list has locked something,
  // it is open.
  [[nodiscard]] std::uint32_t LastLeg() const { return orders[count - 1]; }
  // The oldest order that is still open; 0: all have ended.
  [[nodiscard]] std::uint32_t FirstOpen() const {
    for (const std::uint32_t order : orders) {
      if (order != 0) {
        return order;
      }
    }
    return 0;
  }
};

class OrderLists {
 public:
  // An exchange may have one list for eight orders, and one more.
  static constexpr std::uint32_t MaxFor(std::uint32_t max_orders) { return max_orders / 8 + 1; }
  // The fewest orders for which it may have so many lists.
  static constexpr std::uint64_t OrdersFor(std::uint32_t lists) {
    return lists == 0 ? 0 : (std::uint64_t{lists} - 1) * 8;
  }
  static std::size_t ArenaBytes(std::uint32_t max_orders) {
    return SlotPool<OrderList>::ArenaBytes(MaxFor(max_orders)) +
           HashIndex::ArenaBytes(2 * std::size_t{MaxFor(max_orders)});
  }

  OrderLists(Arena& arena, std::uint32_t max_orders, std::uint64_t seed)
      : lists_(arena, MaxFor(max_orders)),
        index_(arena, 2 * std::size_t{MaxFor(max_orders)}),
        seed_(seed) {}

  void Reset() {
    lists_.Reset();
    index_.Reset();
  }

  [[nodiscard]] std::uint32_t in_use() const { return lists_.in_use(); }
  OrderList& operator[](std::uint32_t slot) { return lists_[slot]; }
  const OrderList& operator[](std::uint32_t slot) const { return lists_[slot]; }

  std::uint32_t Add(const OrderList& list);
  void Remove(std::uint32_t slot);
  // 0: the account has no such open list on the symbol.
  [[nodiscard]] std::uint32_t Find(std::uint32_t account_symbol, std::uint64_t id) const;
  [[nodiscard]] std::uint32_t Find(std::uint32_t account_symbol, std::string_view client_id) const;

 private:
  [[nodiscard]] std::uint32_t HashOf(std::uint32_t account_symbol, std::uint64_t id) const;
  [[nodiscard]] std::uint32_t HashOf(std::uint32_t account_symbol,
                                     std::string_view client_id) const;

  SlotPool<OrderList> lists_;
  HashIndex index_;
  std::uint64_t seed_;
};

}  // namespace lockstep
