// Cancels the orders of perpetual contracts that nothing covers any more: reducing orders beyond their
// holding, and orders beyond the account's allowance. docs/futures-rules.md has the rules.
//
// An account has few open orders on a symbol (Filters::max_open_orders), and most have none that only
// reduce.
#include <algorithm>
#include <cstdint>
#include <span>
#include <tuple>

#include "engine/engine_core.h"
#include "engine/perpetual/risk/margin.h"
#include "engine/perpetual/perpetual_markets.h"

namespace lockstep {

std::int64_t MatchingEngine::Impl::Contracts::LotsAhead(std::uint32_t pair,
                                                        const OrderRequest& request,
                                                        std::uint32_t without) const {
  if (reducing_[pair] == 0 || !request.MayRest() || !state_.Has(Safeguard::kReduceSum)) {
    return 0;
  }
  Int128 lots = 0;
  for (std::uint32_t slot = engine_.account_symbols_[pair].oldest; slot != 0;
       slot = engine_.book_.orders[slot].newer) {
    const Order& order = engine_.book_.orders[slot];
    const bool is_ahead = request.side == kBuy ? order.price_ticks >= request.price_ticks
                                               : order.price_ticks <= request.price_ticks;
    if (slot != without && orders_[slot].is_reducing && !order.HasTrigger() &&
        order.side == request.side && is_ahead) {
      lots += order.leaves_lots;
    }
  }
  return ToAmount(lots);
}

void MatchingEngine::Impl::Contracts::CancelUnasked(std::span<const std::uint32_t> orders,
                                                    EndReason reason) {
  const MatchOutcome outcome = engine_.outcome_;
  const CommandContext* const answered = engine_.events_.AnswerNobody();
  for (const std::uint32_t slot : orders) {
    engine_.CancelResting(slot, reason, {});
  }
  engine_.events_.AnswerAgain(answered);
  engine_.outcome_ = outcome;
}

void MatchingEngine::Impl::Contracts::CancelLarger(std::uint32_t pair, std::uint32_t taker) {
  if (reducing_[pair] == 0) {
    return;
  }
  std::uint32_t count = 0;
  for (std::uint32_t slot = engine_.account_symbols_[pair].oldest; slot != 0;
       slot = engine_.book_.orders[slot].newer) {
    const Order& order = engine_.book_.orders[slot];
    if (slot != taker && orders_[slot].is_reducing && !order.HasTrigger() &&
        order.leaves_lots > Reducible(slot)) {
      engine_.scratch_[count++] = slot;
    }
  }
  CancelUnasked({engine_.scratch_, count}, EndReason::HOLDING_REDUCED);
}

void MatchingEngine::Impl::Contracts::CancelUncovered(std::uint32_t pair) {
  if (reducing_[pair] < 2 || !state_.Has(Safeguard::kReduceSum)) {
    return;
  }
  const SlotPool<Order>& orders = engine_.book_.orders;
  std::uint32_t count = 0;
  for (std::uint32_t slot = engine_.account_symbols_[pair].oldest; slot != 0;
       slot = orders[slot].newer) {
    if (orders_[slot].is_reducing && !orders[slot].HasTrigger()) {
      engine_.scratch_[count++] = slot;
    }
  }
  // The reducing orders of one direction all close the same holding.
  const std::span reducing(engine_.scratch_, count);
  std::ranges::sort(reducing, {}, [&](std::uint32_t slot) {
    const Order& order = orders[slot];
    return std::tuple(order.side == kBuy ? -order.price_ticks : order.price_ticks, order.id);
  });
  Int128 bought = 0;
  Int128 sold = 0;
  std::uint32_t uncovered = 0;
  for (const std::uint32_t slot : reducing) {
    Int128& sum = orders[slot].side == kBuy ? bought : sold;
    sum += orders[slot].leaves_lots;
    if (sum > Reducible(slot)) {
      reducing[uncovered++] = slot;
    }
  }
  CancelUnasked(reducing.first(uncovered), EndReason::HOLDING_REDUCED);
}

// Only now, because a dry run cannot foresee which orders would be left at each match.
void MatchingEngine::Impl::Contracts::EndMatches(std::uint32_t pair) {
  for (const std::uint32_t met : std::span(met_, met_count_)) {
    CancelUncovered(met);
  }
  met_count_ = 0;
  CancelUncovered(pair);
}

void MatchingEngine::Impl::Contracts::CancelExcessOrders(std::uint32_t account) {
  const std::int64_t excess =
      open_orders_[account] == 0 ? 0 : open_orders_[account] - OrderAllowance(state_, account);
  if (excess <= 0) {
    return;
  }
  const SlotPool<Order>& orders = engine_.book_.orders;
  std::uint32_t count = 0;
  for (std::uint32_t symbol = 1; symbol <= engine_.symbol_count_; ++symbol) {
    const std::uint32_t pair = IsContract(symbol) ? engine_.FindAccountSymbol(account, symbol) : 0;
    for (std::uint32_t slot = pair == 0 ? 0 : engine_.account_symbols_[pair].oldest; slot != 0;
         slot = orders[slot].newer) {
      engine_.scratch_[count++] = slot;
    }
  }
  const std::span all(engine_.scratch_, count);
  std::ranges::sort(all, std::ranges::greater(), [&](std::uint32_t slot) {
    const Order& order = orders[slot];
    return std::tuple(!orders_[slot].is_reducing, order.created_ns, order.symbol, order.id);
  });
  CancelUnasked(all.first(static_cast<std::size_t>(excess)), EndReason::NO_EQUITY);
}

}  // namespace lockstep
