// The sequence in which auto-deleveraging takes the positions of one side of a contract.
//
// Since rules 9, the highest score comes first: profit times leverage, or loss divided by leverage.
// Before, the best entry price came first. Ties go to the older position.
// Cost: a score depends on all marks of its margin group, so no index can hold it. Construction
// therefore values every position of the side.
#pragma once

#include <array>
#include <cstdint>

#include "engine/perpetual/risk/price_heaps.h"
#include "engine/perpetual/risk/risk_state.h"

namespace lockstep {

// A profit that equals the margin group's equity has this score.
inline constexpr std::int64_t kWholeScore = 1'000'000'000;
[[nodiscard]] std::int64_t DeleveragingScore(const FuturesState& state, std::uint32_t position);

class DeleveragingQueue {
 public:
  static constexpr std::uint32_t kMaxPositions = PriceHeaps::Walk::kMaxItems;

  // The positions must not change while the queue is in use.
  DeleveragingQueue(const FuturesState& state, std::uint32_t contract, bool is_short);

  // Returns a position's slot; 0 at the end, or after kMaxPositions.
  [[nodiscard]] std::uint32_t Next();
  [[nodiscard]] std::uint32_t valued() const { return valued_; }

 private:
  struct Ranked {
    std::int64_t negated_score;
    std::uint64_t number;
    std::uint32_t position;
  };

  PriceHeaps::Walk by_entry_price_;
  std::array<Ranked, kMaxPositions> by_score_;
  std::uint32_t valued_;  // 0 before rules 9
  std::uint32_t count_ = 0;
  std::uint32_t next_ = 0;
};

}  // namespace lockstep
