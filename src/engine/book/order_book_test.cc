// Compares the order book with maps of queues while prices wander through and out of its windows.
#include "engine/book/order_book.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <random>
#include <utility>
#include <vector>

#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/memory/arena.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kMaxOrders = 3'000;

class OrderBookTest : public ::testing::Test {
 protected:
  OrderBookTest() { book_.Open(symbol_, SymbolSlot{2}); }

  OrderSlot Rest(std::uint8_t side, std::int64_t price, std::int64_t lots = 1) {
    const OrderSlot slot = book_.orders.Take();
    book_.orders[slot] = {};
    book_.orders[slot].side = side;
    book_.orders[slot].price_ticks = price;
    book_.orders[slot].leaves_lots = lots;
    book_.Rest(symbol_, slot);
    return slot;
  }
  void Remove(OrderSlot slot) {
    book_.Remove(symbol_, slot);
    book_.orders.Free(slot);
  }
  // The prices of one side, best first.
  std::vector<std::int64_t> Prices(std::uint8_t side) const {
    std::vector<std::int64_t> prices;
    const BookHalf& half = symbol_.Side(side);
    for (LevelAt at = half.best; at.slot != 0; at = book_.NextWorse(half, at)) {
      prices.push_back(at.price_ticks);
    }
    return prices;
  }

  Arena arena_{OrderBook::ArenaBytes(kMaxOrders, 2), false};
  OrderBook book_{arena_, kMaxOrders, 2};
  Symbol symbol_{};
};

TEST_F(OrderBookTest, FindsLevelsOnBothSidesOfTheWindow) {
  const OrderSlot best = Rest(kBuy, 1'000'000);
  for (const std::int64_t price : {999'999, 900'000, 500'000, 1, 999'000}) {
    Rest(kBuy, price);
  }
  // Better than every price of the window. Too few orders have missed the window, so it stays.
  Rest(kBuy, 2'000'000);
  EXPECT_EQ(Prices(kBuy), (std::vector<std::int64_t>{2'000'000, 1'000'000, 999'999, 999'000,
                                                     900'000, 500'000, 1}));
  Remove(best);
  EXPECT_EQ(Prices(kBuy),
            (std::vector<std::int64_t>{2'000'000, 999'999, 999'000, 900'000, 500'000, 1}));
}

TEST_F(OrderBookTest, HoldsTheLowestAndTheHighestPrice) {
  for (const std::uint8_t side : {kBuy, kSell}) {
    Rest(side, INT64_MAX);
    Rest(side, 1);
    Rest(side, INT64_MAX - 1);
  }
  EXPECT_EQ(Prices(kBuy), (std::vector<std::int64_t>{INT64_MAX, INT64_MAX - 1, 1}));
  EXPECT_EQ(Prices(kSell), (std::vector<std::int64_t>{1, INT64_MAX - 1, INT64_MAX}));
}

// A lone distant order must not move the other levels each time it is added and removed.
TEST_F(OrderBookTest, TheWindowStaysWhereTheLevelsAre) {
  for (std::int64_t price = 50'001; price <= 50'100; ++price) {
    Rest(kSell, price);
  }
  const std::int64_t begin = symbol_.Side(kSell).window_begin;
  for (int i = 0; i < 50; ++i) {
    Remove(Rest(kSell, 10));
  }
  EXPECT_EQ(symbol_.Side(kSell).window_begin, begin);
  EXPECT_EQ(book_.NearCount(symbol_.Side(kSell)), 100U);
}

// The window follows when the market stays elsewhere.
TEST_F(OrderBookTest, TheWindowFollowsTheMarket) {
  for (std::int64_t price = 50'001; price <= 50'100; ++price) {
    Rest(kSell, price);
  }
  for (std::int64_t price = 1; price <= 200; ++price) {
    Rest(kSell, price);
  }
  EXPECT_TRUE(symbol_.Side(kSell).IsNear(1));
  EXPECT_EQ(book_.NearCount(symbol_.Side(kSell)), 200U);
  EXPECT_EQ(book_.far_count(), 100U);
}

class WanderingBookTest : public OrderBookTest,
                          public ::testing::WithParamInterface<std::int64_t> {};

// Prices lie within `spread` of a mid price that sometimes jumps.
TEST_P(WanderingBookTest, AgreesWithAMap) {
  const std::int64_t spread = GetParam();
  std::mt19937_64 random(static_cast<std::uint64_t>(spread));
  const auto between = [&](std::int64_t min, std::int64_t max) {
    return min + static_cast<std::int64_t>(random() % static_cast<std::uint64_t>(max - min + 1));
  };
  std::map<std::int64_t, std::deque<OrderSlot>> queues[2];
  std::vector<OrderSlot> resting;
  std::int64_t middle = 1'000'000;
  for (int step = 0; step < 60'000; ++step) {
    if (between(0, 2'999) == 0) {
      middle = between(spread + 1, 4'000'000);
    }
    const std::size_t wanted = step / 5'000 % 2 == 0 ? 800 : 20;
    const auto side = static_cast<std::uint8_t>(between(kBuy, kSell));
    if (resting.size() < wanted && between(0, 9) != 0) {
      const std::int64_t price = middle + between(-spread, spread);
      const OrderSlot slot = Rest(side, price, between(2, 9));
      queues[side - 1][price].push_back(slot);
      resting.push_back(slot);
    } else if (!resting.empty()) {
      const auto at = static_cast<std::size_t>(between(0, std::ssize(resting) - 1));
      const OrderSlot slot = std::exchange(resting[at], resting.back());
      resting.pop_back();
      const Order order = book_.orders[slot];
      auto& queue = queues[order.side - 1][order.price_ticks];
      book_.Reduce(symbol_, slot, 1);
      Remove(slot);
      std::erase(queue, slot);
      if (queue.empty()) {
        queues[order.side - 1].erase(order.price_ticks);
      }
    }
    for (const std::uint8_t each : {kBuy, kSell}) {
      const auto& expected = queues[each - 1];
      const LevelAt& best = symbol_.Side(each).best;
      ASSERT_EQ(best.slot == 0, expected.empty());
      if (!expected.empty()) {
        const auto& [price, queue] = each == kBuy ? *expected.rbegin() : *expected.begin();
        ASSERT_EQ(best.price_ticks, price) << "step " << step;
        ASSERT_EQ(book_.Level(best.slot).first, queue.front());
        ASSERT_EQ(book_.Level(best.slot).last, queue.back());
      }
    }
    if (step % 500 == 0) {
      for (const std::uint8_t each : {kBuy, kSell}) {
        std::vector<std::int64_t> expected;
        for (const auto& [price, queue] : queues[each - 1]) {
          expected.push_back(price);
        }
        if (each == kBuy) {
          std::reverse(expected.begin(), expected.end());
        }
        ASSERT_EQ(Prices(each), expected) << "step " << step;
      }
    }
  }
}

INSTANTIATE_TEST_SUITE_P(Spreads, WanderingBookTest, ::testing::Values(30, 3'000, 20'000, 900'000));

}  // namespace
}  // namespace lockstep
