#include "engine/book/trigger_index.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <random>
#include <set>
#include <utility>
#include <vector>

#include "engine/book/slots.h"
#include "engine/memory/arena.h"

namespace lockstep {
namespace {

constexpr std::size_t kOrders = 2'000;

// Compares the index with a sorted set under random changes.
class TriggerIndexTest : public ::testing::TestWithParam<std::int64_t> {
 protected:
  void ExpectSame(const std::set<std::pair<std::int64_t, std::uint64_t>>& wanted) {
    OrderSlot at = tree_.first;
    for (const auto& [price, id] : wanted) {
      ASSERT_NE(at, 0U);
      EXPECT_EQ(index_[at].price_ticks ^ tree_.flip, price);
      EXPECT_EQ(index_[at].order_id, id);
      at = index_.Next(at);
    }
    EXPECT_EQ(at, 0U);
  }

  Arena arena_{TriggerIndex::ArenaBytes(kOrders), false};
  TriggerIndex index_{arena_, kOrders, 7};
  TriggerTree tree_{.root = kNoOrder, .first = kNoOrder, .flip = GetParam()};
};

TEST_P(TriggerIndexTest, SortsByTriggerPriceThenId) {
  std::mt19937_64 random(11);
  std::set<std::pair<std::int64_t, std::uint64_t>> wanted;
  std::vector<OrderSlot> waiting;
  std::uint64_t last_id = 0;
  for (const OrderSlot slot : SlotRange<OrderSlot>{kOrders}) {
    index_[slot].price_ticks = static_cast<std::int64_t>(1 + random() % 300);
    index_[slot].order_id = ++last_id;
    index_.Add(tree_, slot);
    wanted.emplace(index_[slot].price_ticks ^ tree_.flip, last_id);
    waiting.push_back(slot);
    if (random() % 3 == 0) {
      std::swap(waiting[random() % waiting.size()], waiting.back());
      const OrderSlot removed = waiting.back();
      waiting.pop_back();
      index_.Remove(tree_, removed);
      wanted.erase({index_[removed].price_ticks ^ tree_.flip, index_[removed].order_id});
    }
    if (slot % 100 == 0) {
      ExpectSame(wanted);
    }
  }
  for (const OrderSlot slot : waiting) {
    index_.Remove(tree_, slot);
  }
  EXPECT_EQ(tree_.root, 0U);
  EXPECT_EQ(tree_.first, 0U);
}

TEST_P(TriggerIndexTest, TriggersAtOrBeyondTheStopPrice) {
  constexpr OrderSlot kSlot{1};
  index_[kSlot].price_ticks = 100;
  index_[kSlot].order_id = 1;
  EXPECT_FALSE(index_.IsTriggered(tree_, 100));
  index_.Add(tree_, kSlot);
  EXPECT_TRUE(index_.IsTriggered(tree_, 100));
  EXPECT_EQ(index_.IsTriggered(tree_, 101), tree_.flip == 0);
  EXPECT_EQ(index_.IsTriggered(tree_, 99), tree_.flip != 0);
}

INSTANTIATE_TEST_SUITE_P(Directions, TriggerIndexTest, ::testing::Values(0, -1));

}  // namespace
}  // namespace lockstep
