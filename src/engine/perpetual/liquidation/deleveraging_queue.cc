#include "engine/perpetual/liquidation/deleveraging_queue.h"

#include <algorithm>
#include <cstdlib>
#include <span>
#include <utility>

#include "engine/perpetual/risk/margin.h"

namespace lockstep {

// With the profit as a part of the value, and the leverage as value / equity, the value cancels out.
std::int64_t DeleveragingScore(const FuturesState& state, std::uint32_t position) {
  const FuturesContract& contract = state.Contract(state.ContractAccountOf(position).contract);
  const Position& record = state.PositionAt(position);
  const Int128 profit = Int128{UnrealisedPnl(contract, record)} * kWholeScore;
  const std::int64_t equity =
      std::max<std::int64_t>(1, HealthOf(state, state.MarginGroupOf(position)).equity);
  if (profit >= 0) {
    return ToAmount(profit / equity);
  }
  const std::int64_t value =
      std::max<std::int64_t>(1, std::abs(contract.spec.Value(record.lots, contract.mark)));
  return ToAmount(Int128{ToAmount(profit / value)} * equity / value);
}

DeleveragingQueue::DeleveragingQueue(const FuturesState& state, std::uint32_t contract,
                                     bool is_short)
    : by_entry_price_(state.averages, AverageHeap(contract, is_short)),
      valued_(state.Has(Safeguard::kAdlScore) ? state.averages.Size(AverageHeap(contract, is_short))
                                              : 0) {
  constexpr std::uint32_t kPrefetchDistance = 8;
  const auto position_at = [&](std::uint32_t index) {
    return state.averages.ItemAt(AverageHeap(contract, is_short), std::min(index, valued_ - 1));
  };
  const auto key_of = [](const Ranked& one) { return std::pair(one.negated_score, one.number); };
  // Until the end, by_score_ is a heap with the last of the best positions on top.
  for (std::uint32_t index = 0; index < valued_; ++index) {
    const ContractAccount& ahead = state.ContractAccountOf(position_at(index + kPrefetchDistance));
    __builtin_prefetch(&ahead);
    __builtin_prefetch(&ahead.positions[0].number);
    __builtin_prefetch(&ahead.positions[1].lots);
    const std::uint32_t position = position_at(index);
    const Ranked ranked{-DeleveragingScore(state, position), state.PositionAt(position).number,
                        position};
    if (count_ == kMaxPositions) {
      if (key_of(ranked) > key_of(by_score_.front())) {
        continue;
      }
      std::ranges::pop_heap(by_score_, {}, key_of);
      --count_;
    }
    by_score_[count_++] = ranked;
    std::ranges::push_heap(std::span(by_score_).first(count_), {}, key_of);
  }
  std::ranges::sort_heap(std::span(by_score_).first(count_), {}, key_of);
}

std::uint32_t DeleveragingQueue::Next() {
  if (valued_ != 0) {
    return next_ < count_ ? by_score_[next_++].position : 0;
  }
  const PriceHeaps::Entry* const next = by_entry_price_.Next();
  return next == nullptr ? 0 : next->item;
}

}  // namespace lockstep
