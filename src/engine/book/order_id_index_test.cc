// Compares the index with a map, using a table so small that many orders share a place.
#include "engine/book/order_id_index.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <iterator>
#include <map>
#include <random>
#include <utility>

#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/memory/arena.h"

namespace lockstep {
namespace {

TEST(OrderIdIndexTest, AgreesWithAMap) {
  constexpr std::size_t kMaxOrders = 600;
  Arena arena(OrderPool::ArenaBytes(kMaxOrders) + OrderIdIndex::ArenaBytes(kMaxOrders), false);
  OrderPool orders(arena, kMaxOrders);
  OrderIdIndex index(arena, kMaxOrders, orders, 7);
  const auto find = [&](SymbolSlot symbol, std::uint64_t id) {
    return index.Find(index.PlaceOf(symbol, id),
                      [&](OrderSlot slot) { return orders[slot].Is(symbol, id); });
  };
  std::map<std::pair<SymbolSlot, std::uint64_t>, OrderSlot> expected;
  std::uint64_t last_id[4] = {};
  std::mt19937_64 random(1);
  for (int step = 0; step < 200'000; ++step) {
    const auto symbol = static_cast<SymbolSlot>(random() % 4);
    const bool grows = step / 2'000 % 2 == 0;
    if (expected.size() < kMaxOrders && random() % 10 < (grows ? 8 : 3)) {
      last_id[symbol] += random() % 100 == 0 ? random() % 100'000 + 1 : 1;
      const OrderSlot slot = orders.Take();
      orders[slot].id = last_id[symbol];
      orders[slot].symbol = symbol;
      index.Insert(index.PlaceOf(symbol, last_id[symbol]), slot);
      expected[{symbol, last_id[symbol]}] = slot;
    } else if (!expected.empty()) {
      auto order = expected.lower_bound({symbol, random() % (last_id[symbol] + 1)});
      order = order == expected.end() ? std::prev(order) : order;
      const auto& [key, slot] = *order;
      ASSERT_EQ(find(key.first, key.second), slot);
      const auto other = static_cast<SymbolSlot>((key.first + 1) % 4);
      const auto namesake = expected.find({other, key.second});
      ASSERT_EQ(find(other, key.second), namesake == expected.end() ? kNoOrder : namesake->second);
      index.Erase(index.PlaceOf(key.first, key.second), slot);
      ASSERT_EQ(find(key.first, key.second), 0U);
      orders.Free(slot);
      expected.erase(order);
    }
  }
}

}  // namespace
}  // namespace lockstep
