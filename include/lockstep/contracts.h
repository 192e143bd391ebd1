// Positions in perpetual contracts, and their events. A contract's symbol ends in ".P", as in
// "BTCUSDT.P"; orders.h defines its orders. The types here say "holding" for a position; sdk.h
// offers each one under its standard name.
//
// Amounts and prices are in the quote asset that all contracts share, quantities in the base asset.
// Threads: any; these are values.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "lockstep/decimal.h"
#include "lockstep/orders.h"

namespace lockstep::sdk {

enum class MarginType : std::uint8_t {
  kCross = 0,     // all cross positions share the futures wallet as margin
  kIsolated = 1,  // the position has its own margin
};

enum class PositionMode : std::uint8_t {
  kOneWay = 0,  // one position per contract, with the side kBoth
  kHedge = 1,   // one long and one short position
};

// A position, valued at the current mark price. Standard name: Position.
struct Holding {
  std::string symbol;
  HoldingSide side = HoldingSide::kBoth;
  Decimal quantity;  // negative: short. 0: only orders or settings exist
  Decimal average_price;
  Decimal mark;               // the mark price
  Decimal profit;             // unrealised PnL
  Decimal liquidation_price;  // 0: none
  Decimal initial_margin;     // excluding open orders
  Decimal order_margin;
  Decimal maintenance_margin;
  Decimal isolated_margin;
  int leverage = 0;
  MarginType margin_type = MarginType::kCross;
};

// Standard name: PositionsResponse.
struct HoldingsAnswer {
  Outcome outcome = Outcome::kUnknown;
  std::string reason;
  Decimal wallet;     // excluding isolated margins
  Decimal available;  // for new orders; may be negative
  Decimal withdrawable;
  PositionMode position_mode = PositionMode::kOneWay;
  std::vector<Holding> holdings;  // the positions

  [[nodiscard]] bool ok() const { return outcome == Outcome::kDone; }
};

// Standard name: PositionEventType.
enum class HoldingEventType : std::uint8_t {
  kTrade,
  kFunding,
  kMarginCall,      // nothing has changed yet, but liquidation is near
  kLiquidationFee,  // follows the trades of a liquidation; or a haircut of a recent gain
  kTakeover,        // bankruptcy: the insurance fund took over the position
  kDeleveraging,    // auto-deleveraging: closed against the insurance fund
  kDelisting,
};

// A position event. The account's own settings and transfers cause none. Standard name:
// PositionEvent.
struct HoldingEvent {
  HoldingEventType type = HoldingEventType::kTrade;
  std::string symbol;
  HoldingSide side = HoldingSide::kBoth;
  // The values after the event.
  Decimal quantity;
  Decimal isolated_margin;
  Decimal wallet;
  // Realised PnL, fee and funding of the event; negative: a cost.
  Decimal profit;
  Decimal fee;
  Decimal funding;
  std::int64_t time_ns = 0;  // exchange time, since 1970-01-01 UTC
};

}  // namespace lockstep::sdk
