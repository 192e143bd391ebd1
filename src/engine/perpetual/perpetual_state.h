// What an order of a perpetual contract has besides the fields of every order.
#pragma once

#include <cstdint>

#include "engine/perpetual/risk/risk_records.h"

namespace lockstep {

struct ContractOrder {
  // What the match that is being reported has realised, and the funding that was booked before it.
  std::int64_t profit;
  std::int64_t funding;
  std::uint64_t other_id;  // OrderAttributes::other_order_id
  HoldingSide side;
  bool is_reducing;  // it may only reduce the holding
  bool is_forced;    // by a liquidation or a fund; such an order never rests
};

}  // namespace lockstep
