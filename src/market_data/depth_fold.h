// The book by price: the open quantity and order count of each level, and which levels have changed
// since the last TakeChanges.
//
// The router applies deltas (Add) and collects the changes at each BatchEnd. A subscriber applies
// the values of a DepthUpdate (Set). Quantities are positive, and their sum at a level fits in
// int64, because the ledger limits balances.
// Cost: O(log levels) for each change; TakeChanges is O(changes · log changes).
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "market_data/price_levels.h"

namespace lockstep {

struct DepthLevel {
  std::int64_t quantity_lots = 0;
  std::uint32_t order_count = 0;

  friend bool operator==(const DepthLevel&, const DepthLevel&) = default;
};

class DepthFold {
 public:
  // The current state of a level. Quantity 0 means that the level was removed.
  struct Change {
    std::int64_t price_ticks;
    std::int64_t quantity_lots;
    std::uint32_t order_count;
    BookSide side;
  };

  // A changed level. Sorts bids first, best price first.
  struct Touched {
    static Touched At(BookSide side, std::int64_t price_ticks) {
      return {.side = side, .key = side == BookSide::kBuy ? -price_ticks : price_ticks};
    }

    BookSide side;
    std::int64_t key;  // ascending, as in PriceLevels

    friend auto operator<=>(const Touched&, const Touched&) = default;
  };

  void Add(BookSide side, std::int64_t price_ticks, std::int64_t quantity_delta_lots,
           std::int32_t order_count_delta);
  void Set(BookSide side, std::int64_t price_ticks, std::int64_t quantity_lots,
           std::uint32_t order_count);
  void Clear();

  [[nodiscard]] bool HasChanges() const { return !touched_.empty(); }

  // Replaces `changes` with the levels changed since the last call: each level once, bids first,
  // best price first.
  void TakeChanges(std::vector<Change>& changes);

  static void SortAndDeduplicate(std::vector<Touched>& touched);
  // Sorts and deduplicates `touched`, then fills `changes` with each level's current state.
  void ReadLevels(std::vector<Touched>& touched, std::vector<Change>& changes) const;

  // Discards the recorded changes when they must not be published.
  void ForgetChanges() { touched_.clear(); }

  [[nodiscard]] const PriceLevels<DepthLevel>& levels(BookSide side) const {
    return side == BookSide::kBuy ? bids_ : asks_;
  }
  [[nodiscard]] std::size_t LevelCount() const { return bids_.size() + asks_.size(); }

 private:
  PriceLevels<DepthLevel>& Levels(BookSide side) { return side == BookSide::kBuy ? bids_ : asks_; }

  PriceLevels<DepthLevel> bids_{BookSide::kBuy};
  PriceLevels<DepthLevel> asks_{BookSide::kSell};
  std::vector<Touched> touched_;
};

}  // namespace lockstep
