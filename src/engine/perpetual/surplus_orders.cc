#include "engine/perpetual/surplus_orders.h"

#include <algorithm>
#include <functional>
#include <tuple>
#include <utility>

#include "engine/perpetual/risk/margin.h"
#include "engine/state/order_visits.h"

namespace lockstep {

void SurplusOrders::Cancel(std::span<const OrderSlot> orders, EndReason reason) {
  reporter_.Unsolicited([&] {
    for (const OrderSlot slot : orders) {
      matcher_.Cancel(slot, reason);
    }
  });
}

void SurplusOrders::CancelLarger(std::uint32_t pair, OrderSlot taker) {
  if (state_.ReducingCount(pair) == 0) {
    return;
  }
  const OrderTable& orders = engine_.orders;
  std::uint32_t count = 0;
  for (const std::uint8_t side : {kBuy, kSell}) {
    const OrderSlot first = state_.reducing[pair].first[side & 1U];
    std::int64_t& needed = state_.reducing[pair].needed_lots[side & 1U];
    const std::int64_t held = first == kNoOrder ? 0 : state_.Reducible(first);
    const bool has_opened =
        held != 0 && std::exchange(state_.reducing[pair].awaits_position[side & 1U], false);
    if (needed <= held && !has_opened) {
      continue;
    }
    needed = 0;
    state_.reducing.ForEach(pair, side, [&](OrderSlot slot) {
      ++engine_.probed_orders;
      if (has_opened && state_.OrderAt(slot).tie == Tie::kAwaitsPosition) {
        state_.SetTie(slot, Tie::kNone);
      }
      const std::int64_t lots = slot == taker ? 0 : state_.NeededLots(slot);
      if (lots > held) {
        orders.scratch()[count++] = slot;
      } else {
        needed = std::max(needed, lots);
      }
    });
  }
  if (count != 0) {
    const std::span larger(orders.scratch(), count);
    std::ranges::sort(larger, {}, [&](OrderSlot slot) { return orders[slot].id; });
    for (const OrderSlot slot : larger) {
      if (state_.OrderAt(slot).tie == Tie::kExit) {
        exits_.SetLots(slot, 0);  // its opening order may fill again
      } else {
        Cancel(std::span(&slot, 1), EndReason::HOLDING_REDUCED);
      }
    }
  }
}

void SurplusOrders::CancelUncovered(std::uint32_t pair) {
  if (state_.ReducingCount(pair) < 2 || !state_.risk.Has(Safeguard::kReduceSum)) {
    return;
  }
  const OrderTable& orders = engine_.orders;
  std::uint32_t count = 0;
  for (const std::uint8_t side : {kBuy, kSell}) {
    const std::uint32_t before = count;
    Int128 sum = 0;
    state_.reducing.ForEach(pair, side, [&](OrderSlot slot) {
      ++engine_.probed_orders;
      if (!orders[slot].HasTrigger()) {
        orders.scratch()[count++] = slot;
        sum += orders[slot].leaves_lots;
      }
    });
    count = sum != 0 && sum > state_.Reducible(orders.scratch()[before]) ? count : before;
  }
  const std::span reducing(engine_.orders.scratch(), count);
  std::ranges::sort(reducing, {}, [&](OrderSlot slot) {
    const Order& order = orders[slot];
    return std::tuple(order.side == kBuy ? -order.price_ticks : order.price_ticks, order.id);
  });
  Int128 bought = 0;
  Int128 sold = 0;
  std::uint32_t uncovered = 0;
  for (const OrderSlot slot : reducing) {
    Int128& sum = orders[slot].side == kBuy ? bought : sold;
    sum += orders[slot].leaves_lots;
    if (sum > state_.Reducible(slot)) {
      reducing[uncovered++] = slot;
    }
  }
  Cancel(reducing.first(uncovered), EndReason::HOLDING_REDUCED);
}

void SurplusOrders::RecordMaker(std::uint32_t pair) {
  if (state_.ReducingCount(pair) > 1 && state_.risk.Has(Safeguard::kReduceSum) &&
      !std::exchange(state_.reducing[pair].has_traded, true)) {
    maker_pairs_[maker_count_++] = pair;
  }
}

// This waits for the last match, because a dry run cannot foresee which orders each match leaves.
void SurplusOrders::EndMatches(std::uint32_t pair) {
  for (const std::uint32_t maker_pair : std::span(maker_pairs_, maker_count_)) {
    state_.reducing[maker_pair].has_traded = false;
    CancelUncovered(maker_pair);
  }
  maker_count_ = 0;
  CancelUncovered(pair);
}

void SurplusOrders::CancelExcess(AccountSlot account) {
  const std::int64_t excess =
      state_.OpenOrderCount(account) == 0
          ? 0
          : state_.OpenOrderCount(account) - OrderAllowance(state_.risk, account);
  if (excess <= 0) {
    return;
  }
  const OrderTable& orders = engine_.orders;
  std::uint32_t count = 0;
  for (const SymbolSlot symbol : engine_.symbols.slots()) {
    const std::uint32_t pair =
        state_.IsContract(symbol) ? engine_.orders.pairs.Find(account, symbol) : 0;
    ForEachOfPair(orders, pair, [&](OrderSlot slot) { orders.scratch()[count++] = slot; });
  }
  const std::span all(engine_.orders.scratch(), count);
  std::ranges::sort(all, std::ranges::greater(), [&](OrderSlot slot) {
    const Order& order = orders[slot];
    return std::tuple(!state_.OrderAt(slot).is_reducing, order.created_ns, order.symbol, order.id);
  });
  Cancel(all.first(static_cast<std::size_t>(excess)), EndReason::NO_EQUITY);
}

}  // namespace lockstep
