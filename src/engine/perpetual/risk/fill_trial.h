// Tries trades on a copy of what one account has in one contract, to find those that it cannot bear.
//
// An order is checked when it arrives, but it may trade much later, or close a holding at any price.
// A trade that left too little equity would give the other side money that the fund must pay.
//
// Shape: fixed, so that an array of them may stand in an arena.
// Cost: to begin, that of HealthOf; for a trade, constant.
#pragma once

#include <array>
#include <cstdint>

#include "engine/perpetual/risk/fill_booking.h"
#include "engine/perpetual/risk/margin.h"
#include "engine/perpetual/risk/risk_records.h"
#include "engine/perpetual/risk/risk_state.h"
#include "engine/config/safeguards.h"

namespace lockstep {

class FillTrial {
 public:
  FillTrial() = default;
  FillTrial(const FuturesState& state, std::uint32_t account, std::uint32_t contract);

  // One side of a trade.
  struct Fill {
    HoldingSide side;
    std::int64_t lots;  // below 0: sold
    std::int64_t notional;
    std::int64_t fee;
  };

  // Books the fill on the copy. False, without a change: it would leave too little in the holding's
  // scope; or it would take money from the wallet, and leave too little in the cross scope. "A match"
  // in docs/futures-rules.md says how much is needed.
  [[nodiscard]] bool Bears(const FuturesContract& contract, const Fill& fill);
  // Books the fill, whatever it leaves.
  BookedAmounts Book(const Fill& fill);
  // How many lots an order of this direction can close now.
  [[nodiscard]] std::int64_t Reducible(HoldingSide side, bool is_buy) const;

 private:
  class Books;
  // Owed funding is taken from the wallet or the isolated margin.
  struct Copy {
    std::int64_t lots;
    std::int64_t cost;
    std::int64_t isolated;
  };

  struct Sums;

  void Add(const FuturesContract& contract, const Copy& one, Sums& sums) const;
  // `opens`: the fill has opened lots.
  [[nodiscard]] bool IsEnough(const Sums& sums, bool opens) const;

  std::array<Copy, 2> positions_;
  std::int64_t wallet_;
  MarginGroupHealth elsewhere_;  // of the cross holdings in other contracts
  std::int32_t leverage_;
  Safeguards safeguards_;
  bool is_isolated_;
};

}  // namespace lockstep
