#include "market_data/resting_orders.h"

#include <algorithm>
#include <iterator>
#include <span>
#include <tuple>
#include <utility>

#include "base/assert.h"

namespace lockstep {

std::size_t RestingOrders::PlaceOf(std::uint64_t id) const {
  std::size_t at = HomeOf(id);
  while (buckets_[at].id != 0 && buckets_[at].id != id) {
    at = Wrap(at + 1);
  }
  return at;
}

void RestingOrders::Grow() {
  for (const Order& order : std::exchange(buckets_, std::vector<Order>(2 * buckets_.size()))) {
    if (order.id != 0) {
      buckets_[PlaceOf(order.id)] = order;
    }
  }
}

// An order fills the hole if a search for it passes the hole.
void RestingOrders::Erase(std::size_t hole) {
  for (std::size_t at = Wrap(hole + 1); buckets_[at].id != 0; at = Wrap(at + 1)) {
    if (Wrap(at - HomeOf(buckets_[at].id)) >= Wrap(at - hole)) {
      buckets_[std::exchange(hole, at)] = buckets_[at];
    }
  }
  buckets_[hole] = {};
  --size_;
}

void RestingOrders::ApplyChanges() {
  if (8 * (size_ + queued_) > 5 * buckets_.size()) {
    Grow();
  }
  const auto changes = std::span(changes_).first(std::exchange(queued_, 0));
  for (const Order& change : changes) {
    __builtin_prefetch(&buckets_[HomeOf(change.id)]);
    __builtin_prefetch(&buckets_[Wrap(HomeOf(change.id) + 2)]);
  }
  for (const Order& change : changes) {
    const std::size_t place = PlaceOf(change.id);
    Order& order = buckets_[place];
    if (change.turn != 0) {
      size_ += order.id == 0 ? 1 : 0;
      order = change;
      continue;
    }
    LOCKSTEP_ASSERT(change.quantity_lots < order.quantity_lots);
    order.quantity_lots = change.quantity_lots;
    if (change.quantity_lots == 0) {
      Erase(place);
    }
  }
}

std::vector<FoldedOrder> RestingOrders::Sorted() {
  ApplyChanges();
  std::vector<Order> orders;
  orders.reserve(size_);
  std::ranges::copy_if(buckets_, std::back_inserter(orders),
                       [](const Order& order) { return order.id != 0; });
  std::ranges::sort(orders, {}, [](const Order& order) {
    const bool sells = order.turn % 2 != 0;
    return std::tuple(sells, sells ? order.price_ticks : -order.price_ticks, order.turn);
  });
  std::vector<FoldedOrder> sorted;
  sorted.reserve(size_);
  for (const auto& [id, price_ticks, quantity_lots, turn] : orders) {
    sorted.push_back(
        {id, price_ticks, quantity_lots, turn % 2 == 0 ? BookSide::kBuy : BookSide::kSell});
  }
  return sorted;
}

}  // namespace lockstep
