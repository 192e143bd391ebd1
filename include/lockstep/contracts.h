// What an account holds in perpetual contracts, and what happens to it. A contract's symbol ends in
// ".P", as "BTCUSDT.P"; its orders are those of orders.h.
//
// Money and prices are in the quote asset of all contracts, quantities in the base asset.
// Threads: any; these are values.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "lockstep/decimal.h"
#include "lockstep/orders.h"

namespace lockstep::sdk {

enum class MarginType : std::uint8_t {
  kCross = 0,     // the futures wallet is the margin of all such holdings
  kIsolated = 1,  // the holding has a margin of its own
};

enum class PositionMode : std::uint8_t {
  kOneWay = 0,  // one holding in a contract: HoldingSide::kBoth
  kHedge = 1,   // a long one and a short one
};

// At the present mark.
struct Holding {
  std::string symbol;
  HoldingSide side = HoldingSide::kBoth;
  Decimal quantity;  // below 0: short. 0: there are only orders or settings
  Decimal average_price;
  Decimal mark;
  Decimal profit;             // not realised
  Decimal liquidation_price;  // 0: there is none
  Decimal initial_margin;     // without orders
  Decimal order_margin;
  Decimal maintenance_margin;
  Decimal isolated_margin;
  int leverage = 0;
  MarginType margin_type = MarginType::kCross;
};

struct HoldingsAnswer {
  Outcome outcome = Outcome::kUnknown;
  std::string reason;
  Decimal wallet;     // without isolated margins
  Decimal available;  // for new orders; may be below 0
  Decimal withdrawable;
  PositionMode position_mode = PositionMode::kOneWay;
  std::vector<Holding> holdings;

  [[nodiscard]] bool ok() const { return outcome == Outcome::kDone; }
};

enum class HoldingEventType : std::uint8_t {
  kTrade,
  kFunding,
  kMarginCall,      // nothing has changed yet, but liquidation is near
  kLiquidationFee,  // after the trades of a liquidation
  kTakeover,        // no equity was left: the insurance fund has taken the holding
  kDeleveraging,    // closed against the insurance fund
  kDelisting,
};

// Something that has happened to a holding. The account's own settings and transfers are no such events.
struct HoldingEvent {
  HoldingEventType type = HoldingEventType::kTrade;
  std::string symbol;
  HoldingSide side = HoldingSide::kBoth;
  // Afterwards.
  Decimal quantity;
  Decimal isolated_margin;
  Decimal wallet;
  // What the event has brought; below 0: cost.
  Decimal profit;
  Decimal fee;
  Decimal funding;
  std::int64_t time_ns = 0;  // the exchange's time, since 1970-01-01 UTC
};

}  // namespace lockstep::sdk
