// Tries trades on a copy of what one account has in one contract, to find those that it cannot bear.
//
// An order is checked when it arrives, but it may trade much later, or close a holding at any price.
// A trade that left equity below 0 would give the other side money that nobody has paid in.
//
// Shape: fixed, so that an array of them may stand in an arena.
// Cost: to begin, that of HealthOf; for a trade, constant.
#pragma once

#include <array>
#include <cstdint>

#include "engine/perpetual/futures_records.h"
#include "engine/perpetual/futures_state.h"

namespace lockstep {

class FillTrial {
 public:
  FillTrial() = default;
  FillTrial(const FuturesState& state, std::uint32_t account, std::uint32_t contract);

  // Books one side of a trade on the copy; `lots` below 0 are sold. False, without a change: it would
  // leave the holding's scope with equity below 0; or it would take money from the wallet, and leave
  // the cross scope so.
  [[nodiscard]] bool Bears(const FuturesContract& contract, HoldingSide side, std::int64_t lots,
                           std::int64_t price_ticks, std::int32_t fee_ppm);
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

  [[nodiscard]] std::int64_t CrossProfit(const FuturesContract& contract) const;

  std::array<Copy, 2> holdings_;
  std::int64_t wallet_;
  std::int64_t elsewhere_;  // what the cross holdings of other contracts add to the equity
  std::int32_t leverage_;
  bool is_isolated_;
};

}  // namespace lockstep
