#include "engine/book/trail_index.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <map>
#include <random>
#include <set>
#include <tuple>
#include <vector>

#include "engine/book/slots.h"
#include "engine/book/trigger_index.h"
#include "engine/memory/arena.h"

namespace lockstep {
namespace {

constexpr std::size_t kOrders = 2'000;

class TrailIndexTest : public testing::TestWithParam<std::int64_t> {
 protected:
  struct TrailingStop {
    std::uint32_t delta;
    std::int64_t extreme;
  };

  [[nodiscard]] bool sells() const { return GetParam() != 0; }
  void Begin(OrderSlot slot, std::uint32_t delta, std::int64_t extreme) {
    triggers_[slot] = {};
    triggers_[slot].order_id = slot;
    trails_[slot] = {};
    trails_[slot].delta = static_cast<std::uint16_t>(delta);
    trails_.Begin(side_, slot, extreme);
    wanted_[slot] = {delta, extreme};
  }
  void End(OrderSlot slot) {
    trails_.End(side_, slot);
    wanted_.erase(slot);
  }
  void Trade(std::int64_t price) {
    trails_.Follow(side_, price);
    for (auto& [slot, order] : wanted_) {
      order.extreme = sells() ? std::max(order.extreme, price) : std::min(order.extreme, price);
    }
  }
  // Compares with a list of all orders.
  void Check(std::int64_t price) {
    std::set<std::tuple<OrderSlot, std::int64_t>> seen;
    trails_.ForEach(side_, scratch_.data(), [&](OrderSlot slot) {
      return seen.emplace(slot, trails_[slot].extreme_ticks).second;
    });
    std::set<std::tuple<OrderSlot, std::int64_t>> wanted;
    std::int64_t nearest = sells() ? 0 : INT64_MAX;
    for (const auto& [slot, order] : wanted_) {
      wanted.emplace(slot, order.extreme);
      const std::int64_t trigger = TrailIndex::TriggerAt(side_, order.extreme, order.delta);
      nearest = sells() ? std::max(nearest, trigger) : std::min(nearest, trigger);
    }
    EXPECT_EQ(seen, wanted);
    const bool is_triggered = sells() ? price <= nearest : price >= nearest;
    ASSERT_EQ(trails_.FirstTriggered(side_, price) != 0, is_triggered && !wanted_.empty());
    if (is_triggered && !wanted_.empty()) {
      EXPECT_EQ(triggers_[trails_.FirstTriggered(side_, price)].price_ticks, nearest);
    }
  }

  Arena arena_{TriggerIndex::ArenaBytes(kOrders) + TrailIndex::ArenaBytes(kOrders), false};
  TriggerIndex triggers_{arena_, kOrders, 1};
  TrailIndex trails_{arena_, kOrders, triggers_};
  TrailSide side_{.tops = {.root = kNoOrder, .first = kNoOrder, .flip = GetParam()},
                  .nearest = kNoOrder};
  std::vector<OrderSlot> scratch_ = std::vector<OrderSlot>(kOrders);
  std::map<OrderSlot, TrailingStop> wanted_;
};

TEST_P(TrailIndexTest, FindsTheNearestTriggerOfAllOrders) {
  std::mt19937 random(7);
  const auto below = [&](std::uint32_t bound) {
    return static_cast<std::uint32_t>(random() % bound);
  };
  std::vector<OrderSlot> free;
  for (std::uint32_t number = kOrders; number > 0; --number) {
    free.push_back(OrderSlot{number});
  }
  std::int64_t price = 10'000;
  for (int i = 0; i < 20'000; ++i) {
    if (below(2) == 0 && !free.empty()) {
      const std::int64_t away = below(10) == 0 ? below(30) : 0;  // from another cluster
      Begin(free.back(), 1 + below(300), sells() ? price + away : price - away);
      free.pop_back();
    } else if (below(3) == 0 && !wanted_.empty()) {
      const auto order =
          std::next(wanted_.begin(), below(static_cast<std::uint32_t>(wanted_.size())));
      free.push_back(order->first);
      End(order->first);
    } else {
      price += std::int64_t{below(41)} - 20;
      Trade(price);
      while (trails_.FirstTriggered(side_, price) != kNoOrder) {
        const OrderSlot triggered = trails_.FirstTriggered(side_, price);
        free.push_back(triggered);
        End(triggered);
      }
    }
    if (i % 50 == 0) {
      Check(price + static_cast<std::int64_t>(below(101)) - 50);
    }
  }
}

TEST_P(TrailIndexTest, RoundsAwayFromTheExtreme) {
  EXPECT_EQ(TrailIndex::TriggerAt(side_, 10'001, 10), sells() ? 9'990 : 10'012);
}

INSTANTIATE_TEST_SUITE_P(Sides, TrailIndexTest, testing::Values(0, -1));

}  // namespace
}  // namespace lockstep
