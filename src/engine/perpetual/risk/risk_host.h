// What the rules of perpetual futures need from the engine that owns the order books.
#pragma once

#include <cstdint>

#include "engine/perpetual/risk/risk_records.h"

namespace lockstep {

class ForcedTrades;

// An order of a liquidation or of a fund: it trades at once and never rests.
struct ForcedOrder {
  std::uint32_t account;  // may be a fund: FuturesState::IsFund
  std::uint32_t contract;
  HoldingSide side;
  bool is_buy;
  std::int64_t lots;
  std::int64_t limit_ticks;  // the worst price
};

// Changes of holdings and wallets that are no trades. They have no influence on last price, candles
// or volume.
enum class HoldingChange : std::uint8_t {
  kFunding,        // paid or received
  kRest,           // what the rounding of funding or delisting left, to the contract's fund
  kTakeover,       // a bankrupt scope gives the holding to the contract's fund
  kDeleveraging,   // the holding is closed against that of the fund
  kDelisting,      // the holding is closed at the last mark
  kLiquidationFee  // to the contract's fund
};

struct PositionReport {
  HoldingChange change;
  std::uint32_t account;
  std::uint32_t contract;
  HoldingSide side;
  std::int64_t lots;       // how many were closed
  std::int64_t amount;     // their notional; or the money that was received, below 0 if it was paid
  std::int64_t profit;     // realised
  bool was_short = false;  // the closed lots
  std::int64_t funding = 0;  // that was booked before they were closed; below 0: paid
};

class FuturesHost {
 public:
  FuturesHost() = default;
  FuturesHost(const FuturesHost&) = delete;
  FuturesHost& operator=(const FuturesHost&) = delete;
  virtual ~FuturesHost() = default;

  // Cancels all orders of the scope, and takes those that might open a holding out of its open
  // orders (ChangeOpenOrders).
  virtual void CancelOrders(const MarginGroup& scope) = 0;
  // Cancels the orders that the account has beyond its OrderAllowance.
  virtual void CancelExcessOrders(std::uint32_t account) = 0;
  // Matches the order with the book, the best price first, and calls trades.Book for each match.
  virtual void Trade(const ForcedOrder& order, ForcedTrades& trades) = 0;
  // The scope's equity has fallen to 5/4 of its maintenance margin.
  virtual void CallMargin(const MarginGroup& scope) = 0;
  // Something has changed that the owner of the account must learn. Reduce-only orders that are now
  // larger than the holding must go.
  virtual void Report(const PositionReport& report) = 0;
};

}  // namespace lockstep
