// Maps a pair and a client order id to the order's slot. Orders without such an id are left out.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/memory/arena.h"
#include "engine/memory/hash.h"
#include "engine/memory/hash_index.h"
#include "protocol/text/client_order_id.h"

namespace lockstep {

class ClientIdIndex {
 public:
  static std::size_t ArenaBytes(std::size_t max_orders) { return Index::ArenaBytes(max_orders); }
  ClientIdIndex(Arena& arena, std::size_t max_orders, std::uint64_t hash_seed)
      : index_(arena, max_orders), seed_(Mix(hash_seed, 0) | 1) {}
  // Requires that the arena has been cleared.
  void Reset() { index_.Reset(); }

  // Returns kNoOrder if the pair has no such order.
  [[nodiscard]] OrderSlot Find(const OrderPool& orders, std::uint32_t pair,
                               std::string_view id) const {
    return OrderSlot{index_.Find(HashOf(pair, id), [&orders, pair, id](std::uint32_t slot) {
      return orders[slot].account_symbol == pair && IsSameClientId(orders[slot].ClientId(), id);
    })};
  }
  void Insert(std::uint32_t pair, std::string_view id, OrderSlot slot) {
    if (!id.empty()) {
      index_.Insert(HashOf(pair, id), slot);
    }
  }
  void Erase(const Order& order, OrderSlot slot) {
    if (order.client_id_length != 0) {
      index_.Erase(HashOf(order.account_symbol, order.ClientId()), slot);
    }
  }

  [[nodiscard]] std::uint32_t HashOf(std::uint32_t pair, std::string_view id) const {
    return HashOfText(seed_ * (2 * std::uint64_t{pair} + 1), id);
  }
  // Prefetching an order takes two steps. Call Guess once the index entry has arrived.
  void Prefetch(std::uint32_t hash) const { index_.Prefetch(hash); }
  [[nodiscard]] OrderSlot Guess(std::uint32_t hash) const { return OrderSlot{index_.Guess(hash)}; }

 private:
  // Grows when it is a quarter full, so that few look-ups mispredict a branch.
  using Index = ScatteredIndex<4>;

  Index index_;
  std::uint64_t seed_;  // odd, so that each pair gets a seed of its own
};

}  // namespace lockstep
