#include "engine/perpetual/risk/price_heaps.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <map>
#include <random>
#include <tuple>

#include "engine/memory/arena.h"
#include "engine/perpetual/risk/margin_group_queue.h"

namespace lockstep {
namespace {

TEST(PriceHeapsTest, KeepItemsInOrderUnderRandomChanges) {
  constexpr std::uint32_t kItems = 3'000;
  constexpr std::uint32_t kHeaps = 4;
  Arena arena(PriceHeaps::ArenaBytes(kItems, kHeaps), false);
  PriceHeaps heaps(arena, kItems, kHeaps);
  std::mt19937_64 random(3);
  // Each heap in order of key and tie. An item's number determines its heap.
  std::map<std::tuple<std::int64_t, std::uint64_t>, std::uint32_t> sorted[kHeaps];
  std::map<std::uint32_t, std::int64_t> keys;
  for (int step = 0; step < 60'000; ++step) {
    // The heaps grow first, then become empty, then grow again.
    const bool is_growing = step / 20'000 != 1;
    const auto item = static_cast<std::uint32_t>(random() % kItems);
    const std::uint32_t heap = item % kHeaps;
    if (keys.contains(item)) {
      sorted[heap].erase({keys[item], item});
      keys.erase(item);
    }
    if (random() % 8 < (is_growing ? 7U : 1U)) {
      keys[item] = static_cast<std::int64_t>(random() % 100) - 50;
      sorted[heap][{keys[item], item}] = item;
      heaps.Set(heap, item, keys[item], item);
    } else {
      heaps.Remove(heap, item);
    }
    ASSERT_EQ(heaps.Size(heap), sorted[heap].size());
    if (!sorted[heap].empty()) {
      ASSERT_EQ(heaps.Top(heap)->item, sorted[heap].begin()->second);
    }
    if (step % 1'000 == 0) {
      PriceHeaps::Walk walk(heaps, heap);
      std::size_t visited = 0;
      for (const auto& [key, wanted] : sorted[heap]) {
        const PriceHeaps::Entry* const next = walk.Next();
        if (++visited > PriceHeaps::Walk::kMaxItems) {
          ASSERT_EQ(next, nullptr);
          break;
        }
        ASSERT_NE(next, nullptr);
        ASSERT_EQ(next->item, wanted);
      }
    }
  }
}

TEST(MarginGroupQueueTest, KeepsGroupsForTheNextSecond) {
  Arena arena(MarginGroupQueue::ArenaBytes(10), false);
  MarginGroupQueue queue(arena, 10);
  queue.Add(4);
  queue.Add(0);
  queue.Add(4);
  EXPECT_TRUE(queue.IsEmpty(MarginGroupQueue::List::kNow));
  queue.BeginSecond();
  queue.Add(9);
  EXPECT_EQ(queue.First(MarginGroupQueue::List::kNow), 4U);
  queue.Remove(4);
  queue.Remove(4);
  queue.Add(4);  // once a second
  EXPECT_EQ(queue.First(MarginGroupQueue::List::kNow), 0U);
  queue.BeginSecond();  // 0 is still queued, and stays first
  for (const std::uint32_t group : {0U, 9U, 4U}) {
    ASSERT_FALSE(queue.IsEmpty(MarginGroupQueue::List::kNow));
    EXPECT_EQ(queue.First(MarginGroupQueue::List::kNow), group);
    queue.Remove(group);
  }
  EXPECT_TRUE(queue.IsEmpty(MarginGroupQueue::List::kNow));
}

}  // namespace
}  // namespace lockstep
