// The check of an order against holdings and margin, and the notional of orders in the book.
//
// An order is checked once, when it arrives. It passes if it does not raise the initial margin, or
// if the rise and its open loss (a price worse than the mark) fit into what is available.
// Cost: see margin.h.
#pragma once

#include <cstdint>

#include "engine/perpetual/risk/risk_state.h"

namespace lockstep {

// The first reason that applies, in this order. Clients get the numbers of /fapi.
enum class FuturesRefusal : std::uint8_t {
  kNone = 0,
  kWrongSide,          // -4061: the side does not fit the position mode
  kInLiquidation,      // -2023
  kOnlyReducing,       // -4105: the index is stale, or the contract will be delisted
  kNothingToReduce,    // -2022
  kTooManyPositions,   // the account has FuturesState::kMaxPositions, or the market is full
  kTooLarge,           // -2027: for the leverage
  kNotEnoughMargin,    // -2019
  kMarginForLeverage,  // -2028: too little for a leverage as low as this
  kBadLeverage,        // -4028
  kLowerIsolated,      // -4161: the leverage of an isolated holding cannot fall
  kNoChange,           // -4046, -4059: the setting has this value
  kHasOrders,          // -4047, -4067
  kHasPosition,        // -4048, -4068
  kNoPosition,         // there is no isolated holding
};

struct FuturesOrder {
  std::uint32_t account;
  std::uint32_t contract;
  HoldingSide side;
  bool is_buy;
  bool is_reduce_only;
  std::int64_t lots;
  // At its price; what trades at once counts at the prices that it will get.
  std::int64_t notional;
  std::int64_t slippage = 0;   // a further loss against the mark that must be available
  bool ignores_stale = false;  // the market only collects orders, which freezes the contract
};

struct FuturesVerdict {
  FuturesRefusal refusal;
  std::int64_t lots;  // a reduce-only order is cut to the holding
};

[[nodiscard]] FuturesVerdict CheckOrder(const FuturesState& state, const FuturesOrder& order);

// Whether orders of this side and direction may open or increase a holding. Only those count as open
// orders, and reduce-only ones never do.
[[nodiscard]] bool MayOpen(HoldingSide side, bool is_buy);

// How many lots an order of this direction can close.
[[nodiscard]] std::int64_t ReducibleLots(const FuturesState& state, std::uint32_t account,
                                         std::uint32_t contract, HoldingSide side, bool is_buy);

// Counts the notional of an order that may open a holding and now rests in the book, or takes it out
// again (below 0), also in parts. Requires that the order has passed the check.
void ChangeOpenOrders(FuturesState& state, const FuturesOrder& order, std::int64_t notional);

}  // namespace lockstep
