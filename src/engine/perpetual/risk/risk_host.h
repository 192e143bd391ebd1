// What the rules of perpetual futures need from the engine that owns the order books.
#pragma once

#include <cstdint>

#include "engine/perpetual/risk/risk_records.h"

namespace lockstep {

class ForcedTrades;

// A liquidation order or an insurance fund's order. It trades immediately and never rests.
struct ForcedOrder {
  std::uint32_t account;  // may be an insurance fund: FuturesState::IsFund
  std::uint32_t contract;
  PositionSide side;
  bool is_buy;
  std::int64_t lots;
  std::int64_t limit_ticks;  // the worst price
};

// Changes to positions and wallets other than trades. They affect no last price, candle or volume.
enum class PositionChangeReason : std::uint8_t {
  kFunding,         // paid or received
  kRemainder,       // the rounding remainder of funding or delisting, to the insurance fund
  kTakeover,        // the insurance fund takes over the position
  kDeleveraging,    // the position is closed against the insurance fund's position
  kDelisting,       // the position is closed at the last mark
  kLiquidationFee,  // paid to the insurance fund
  kHaircut          // a gain that is paid to the insurance fund
};

struct PositionReport {
  PositionChangeReason change;
  std::uint32_t account;
  std::uint32_t contract;
  PositionSide side;
  std::int64_t lots;         // how many were closed
  std::int64_t amount;       // their notional, or the amount received (below 0: paid)
  std::int64_t profit;       // realised
  bool was_short = false;    // whether the closed lots were short
  std::int64_t funding = 0;  // booked before the lots were closed; below 0: paid
};

class FuturesHost {
 public:
  FuturesHost() = default;
  FuturesHost(const FuturesHost&) = delete;
  FuturesHost& operator=(const FuturesHost&) = delete;
  virtual ~FuturesHost() = default;

  // Cancels all orders of the margin group, and releases their open notional (ChangeOpenOrders).
  virtual void CancelOrders(const MarginGroup& group) = 0;
  // Cancels the account's orders in excess of its OrderAllowance.
  virtual void CancelExcessOrders(std::uint32_t account) = 0;
  // Matches the order against the book, best price first, and calls trades.Book for each match.
  virtual void Trade(const ForcedOrder& order, ForcedTrades& trades) = 0;
  // Whether this entry has used up its budget of cancels and trades. The last forced order may have
  // stopped early, so the next entry repeats it. Otherwise many tiny orders could block it.
  [[nodiscard]] virtual bool IsBusy() const { return false; }
  // The margin group's equity has fallen to 5/4 of its maintenance margin.
  virtual void CallMargin(const MarginGroup& group) = 0;
  // Notifies the account's owner of a change. The host must remove reduce-only orders that now
  // exceed the position.
  virtual void Report(const PositionReport& report) = 0;
};

}  // namespace lockstep
