// Tries fills on a copy of one contract account, to find those that the account cannot afford.
//
// An order is checked on arrival, but it may trade much later, or close a position at any price. A
// trade that left too little equity would pay the counterparty at the insurance fund's expense.
//
// Shape: fixed size, so that an arena can hold an array of trials.
// Cost: construction costs as much as HealthOf; a fill takes constant time.
#pragma once

#include <array>
#include <cstdint>

#include "engine/config/safeguards.h"
#include "engine/perpetual/risk/fill_booking.h"
#include "engine/perpetual/risk/margin.h"
#include "engine/perpetual/risk/risk_records.h"
#include "engine/perpetual/risk/risk_state.h"

namespace lockstep {

class FillTrial {
 public:
  FillTrial() = default;
  // A restricted account can afford only to close lots near the mark.
  FillTrial(const FuturesState& state, std::uint32_t account, std::uint32_t contract,
            bool is_restricted = false);

  // One side of a trade.
  struct Fill {
    PositionSide side;
    std::int64_t lots;  // below 0: sold
    std::int64_t notional;
    std::int64_t fee;
  };

  // Books the fill on the copy. Returns false, and changes nothing, if the fill leaves too little
  // equity in the position's margin group, or draws on the wallet and leaves too little in the
  // cross margin group. "Matches" in docs/reference/futures-rules.md has the amounts.
  [[nodiscard]] bool CanAfford(const FuturesContract& contract, const Fill& fill);
  // Like CanAfford, but faster: a result of false leaves the trial unusable.
  [[nodiscard]] bool BookAndCheck(const FuturesContract& contract, const Fill& fill);
  // Books the fill unconditionally.
  BookedAmounts Book(const FuturesContract& contract, const Fill& fill);
  // How many lots an order in this direction can close now.
  [[nodiscard]] std::int64_t Reducible(PositionSide side, bool is_buy) const;

 private:
  class Books;
  // Funding that is owed has been deducted from the wallet or the isolated margin.
  struct Copy {
    std::int64_t lots;
    std::int64_t cost;
    std::int64_t isolated;
    std::int64_t traded;  // HeldOfTrades
  };

  struct Sums;
  struct FrozenRisk;

  [[nodiscard]] FrozenRisk FrozenRiskOf(const FuturesContract& contract, PositionSide side) const;
  // Whether a fill that only closes lots takes margin away from frozen positions. Their stale mark
  // would hide a bankruptcy.
  [[nodiscard, gnu::cold, gnu::noinline]] bool ShiftsMargin(const FuturesContract& contract,
                                                            const Fill& fill) const;
  [[nodiscard]] bool ClosesNearMark(const FuturesContract& contract, const Fill& fill) const;
  // The gains that the cross margin group holds for the two positions (held_gains.h).
  [[nodiscard]] Int128 HeldHere(const FuturesContract& contract) const;
  void Add(const FuturesContract& contract, const Copy& position, Sums& sums) const;
  // `opens` says whether the fill opened lots.
  [[nodiscard]] bool IsEnough(const Sums& sums, bool opens) const;

  std::array<Copy, 2> positions_;
  std::int64_t wallet_;
  MarginGroupHealth elsewhere_;  // of the cross positions in other contracts
  std::int64_t held_elsewhere_;
  Safeguards safeguards_;
  std::int32_t leverage_;
  bool is_isolated_;
  bool is_restricted_;
};

}  // namespace lockstep
