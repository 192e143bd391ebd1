// The pre-trade check of an order against positions and margin, and the notional of resting orders.
//
// An order is checked once, on arrival. It passes if it does not raise the initial margin, or if
// the available balance covers the increase and the open loss (a price worse than the mark).
// Cost: see margin.h.
#pragma once

#include <cstdint>

#include "engine/perpetual/risk/risk_state.h"

namespace lockstep {

// Why a request is rejected; the first reason that applies wins. Clients get the /fapi error codes.
enum class FuturesRejection : std::uint8_t {
  kNone = 0,
  kWrongSide,          // -4061: the side does not match the position mode
  kInLiquidation,      // -2023
  kReduceOnlyMode,     // -4105: the index is stale, or the contract will be delisted
  kNothingToReduce,    // -2022
  kTooManyPositions,   // the account has FuturesState::kMaxPositions, or the market is full
  kTooLarge,           // -2027: for the leverage
  kNotEnoughMargin,    // -2019
  kMarginForLeverage,  // -2028: too little margin for such a low leverage
  kBadLeverage,        // -4028
  kLowerIsolated,      // -4161: the leverage of an isolated position cannot fall
  kNoChange,           // -4046, -4059: the setting already has this value
  kHasOrders,          // -4047, -4067
  kHasPosition,        // -4048, -4068
  kNoPosition,         // there is no isolated position
};

struct FuturesOrder {
  std::uint32_t account;
  std::uint32_t contract;
  PositionSide side;
  bool is_buy;
  bool is_reduce_only;
  std::int64_t lots;
  // At the order's price. Lots that trade immediately count at their fill prices.
  std::int64_t notional;
  std::int64_t slippage = 0;       // extra loss against the mark that must be covered
  bool ignores_stale = false;      // the contract is frozen only because of an auction
  CachedMargin* cached = nullptr;  // the account's; null unless a customer's command is checked
};

struct FuturesVerdict {
  FuturesRejection rejection;
  std::int64_t lots;  // a reduce-only order is capped at the position size
};

[[nodiscard]] FuturesVerdict CheckOrder(const FuturesState& state, const FuturesOrder& order);

// Whether orders with this side and direction may open or increase a position. Only such orders
// count toward the open notional; reduce-only orders never do.
[[nodiscard]] bool MayOpen(PositionSide side, bool is_buy);

// How many lots an order in this direction can close.
[[nodiscard]] std::int64_t ReducibleLots(const FuturesState& state, std::uint32_t account,
                                         std::uint32_t contract, PositionSide side, bool is_buy);

// Adds the notional of a resting order that may open a position. A negative notional releases all
// or part of it. Requires that the order has passed CheckOrder.
void ChangeOpenOrders(FuturesState& state, const FuturesOrder& order, std::int64_t notional);

}  // namespace lockstep
