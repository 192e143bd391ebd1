#include "market_data/resting_orders.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <random>
#include <utility>
#include <vector>

namespace lockstep {
namespace {

TEST(RestingOrders, SortsLikeAListInTheOrderOfArrival) {
  std::mt19937_64 random(1);  // NOLINT: a test repeats
  RestingOrders orders;
  std::vector<FoldedOrder> arrived;
  for (std::uint64_t step = 1; step <= 20'000; ++step) {
    const auto price_ticks = static_cast<std::int64_t>(1 + random() % 20);
    // The book grows first, and shrinks again.
    const std::uint64_t kind = arrived.empty() ? 9 : random() % (step < 10'000 ? 10 : 5);
    const auto chosen = arrived.begin() + static_cast<std::ptrdiff_t>(
                                              random() % std::max<std::size_t>(arrived.size(), 1));
    if (kind >= 4) {
      arrived.push_back(
          {step, price_ticks, 5, random() % 2 == 0 ? BookSide::kBuy : BookSide::kSell});
      orders.Join(arrived.back());
    } else if (kind == 3) {
      chosen->price_ticks = price_ticks;
      orders.Join(*chosen);
      std::rotate(chosen, chosen + 1, arrived.end());
    } else {
      chosen->quantity_lots = kind == 2 ? chosen->quantity_lots - 1 : 0;
      orders.Reduce(chosen->order_id, chosen->quantity_lots);
      std::erase_if(arrived, [](const FoldedOrder& order) { return order.quantity_lots == 0; });
    }
    if (step % 211 == 0) {
      std::vector<FoldedOrder> sorted = arrived;
      std::ranges::stable_sort(sorted, {}, [](const FoldedOrder& order) {
        return std::pair(order.side,
                         order.side == BookSide::kBuy ? -order.price_ticks : order.price_ticks);
      });
      ASSERT_EQ(orders.Sorted(), sorted);
    }
  }
}

}  // namespace
}  // namespace lockstep
