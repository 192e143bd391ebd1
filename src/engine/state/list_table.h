// The open order lists (OCO, OTO and OTOCO). This class stores and indexes them; ContingentOrders
// implements their behaviour.
//
// Shape: a pool, and one index with two entries for each list: its id and its client id.
// Cost: O(1).
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string_view>

#include "base/limits.h"
#include "engine/book/slots.h"
#include "engine/memory/arena.h"
#include "engine/memory/hash.h"
#include "engine/memory/hash_index.h"
#include "engine/memory/slot_pool.h"
#include "engine/state/pair_table.h"

namespace lockstep {

// The max orders in one list: a working order and an OCO pair.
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
  std::uint64_t first_order;  // id; the list's orders have consecutive ids
  std::int64_t created_ns;
  std::int64_t locked;           // held by the list, on top of what its orders lock themselves
  std::uint32_t account_symbol;  // slot
  OrderSlot orders[kMaxListed];  // kNoOrder: that order has ended
  std::uint8_t count;
  bool has_working;    // the other orders, the legs, are pending until the first one is filled
  bool funds_legs;     // the legs sell what the working order has bought
  bool shares_lock;    // the last two orders are an OCO pair with one lock
  ClientId client_id;  // of the list
  ClientId order_ids[kMaxListed];

  // As in snapshots and migrations. 0: no working order; 1: has one; 2: it funds the legs.
  [[nodiscard]] std::uint8_t Working() const {
    return static_cast<std::uint8_t>(has_working) + static_cast<std::uint8_t>(funds_legs);
  }
  void SetWorking(std::uint8_t working) {
    has_working = working != 0;
    funds_legs = working > 1;
  }
  // Bit i is set if order i is open.
  [[nodiscard]] std::uint8_t OpenMask() const {
    unsigned mask = 0;
    for (std::size_t index = 0; index < kMaxListed; ++index) {
      mask |= (orders[index] != 0 ? 1U : 0U) << index;
    }
    return static_cast<std::uint8_t>(mask);
  }
  // Requires that the order belongs to the list.
  [[nodiscard]] std::size_t IndexOf(OrderSlot order) const {
    std::size_t index = 0;
    while (orders[index] != order) {
      ++index;
    }
    return index;
  }
  [[nodiscard]] bool IsWorking(OrderSlot order) const { return has_working && orders[0] == order; }
  // The last leg stays open while the list holds a lock.
  [[nodiscard]] OrderSlot LastLeg() const { return orders[count - 1]; }
  // The oldest open order; kNoOrder if all have ended.
  [[nodiscard]] OrderSlot FirstOpen() const {
    for (const OrderSlot order : orders) {
      if (order != 0) {
        return order;
      }
    }
    return kNoOrder;
  }
};

class ListTable {
 public:
  // An exchange may have one list for every eight orders, plus one.
  static constexpr std::uint32_t MaxFor(std::uint32_t max_orders) { return max_orders / 8 + 1; }
  // The smallest order pool that allows this many lists.
  static constexpr std::uint64_t OrdersFor(std::uint32_t lists) {
    return lists == 0 ? 0 : (std::uint64_t{lists} - 1) * 8;
  }
  static std::size_t ArenaBytes(std::uint32_t max_orders) {
    return SlotPool<OrderList>::ArenaBytes(MaxFor(max_orders)) +
           HashIndex::ArenaBytes(2 * std::size_t{MaxFor(max_orders)});
  }
  // `pairs` must outlive the table.
  ListTable(Arena& arena, std::uint32_t max_orders, std::uint64_t seed, PairTable& pairs);
  // Requires that the arena has been cleared.
  void Reset();

  [[nodiscard]] const OrderList& operator[](std::uint32_t slot) const { return lists_[slot]; }
  [[nodiscard]] std::uint32_t count() const { return lists_.in_use(); }
  // Both return 0 if the account has no such open list on the symbol.
  [[nodiscard]] std::uint32_t Find(std::uint32_t pair, std::uint64_t id) const;
  [[nodiscard]] std::uint32_t Find(std::uint32_t pair, std::string_view client_id) const;

  // The highest list id so far; 0 if there has been no list.
  [[nodiscard]] std::uint64_t last_id() const { return last_id_; }
  void RaiseLastId(std::uint64_t id) { last_id_ = std::max(last_id_, id); }

  std::uint32_t Add(const OrderList& list);
  void Remove(std::uint32_t slot);
  // Records the list's lock. The caller changes the ledger.
  void SetLock(std::uint32_t slot, std::int64_t amount, bool is_shared);
  void MarkEnded(std::uint32_t slot, OrderSlot order);
  void SetOrderClientId(std::uint32_t slot, OrderSlot order, std::string_view client_id);

  [[nodiscard]] std::uint64_t digest() const { return digest_ + LastIdDigest(); }
  [[nodiscard]] std::uint64_t DigestOf(std::uint32_t slot) const;
  [[nodiscard]] std::uint64_t LastIdDigest() const {
    return last_id_ == 0 ? 0 : Mix(last_id_, 0x6c69'7374U);
  }

 private:
  [[nodiscard]] std::uint32_t HashOf(std::uint32_t pair, std::uint64_t id) const;
  [[nodiscard]] std::uint32_t HashOf(std::uint32_t pair, std::string_view client_id) const;

  SlotPool<OrderList> lists_;
  HashIndex index_;
  PairTable& pairs_;
  std::uint64_t seed_;
  std::uint64_t last_id_ = 0;
  std::uint64_t digest_ = 0;
};

}  // namespace lockstep
