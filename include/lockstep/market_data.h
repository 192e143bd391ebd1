// Public market data, as subscribers receive it.
//
// Threads: any; these are values.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "lockstep/decimal.h"
#include "lockstep/orders.h"

namespace lockstep::sdk {

struct Trade {
  std::string symbol;
  std::uint64_t trade_id = 0;  // 1, 2, 3 … for each symbol
  Decimal price;
  Decimal quantity;  // 0: a placeholder for a position that was closed off the book
  Side taker_side = Side::kBuy;
  // Since 1970-01-01 UTC; in whole milliseconds if the trade was fetched later.
  std::int64_t time_ns = 0;
  // How many trades before this one were missed and could not be fetched; almost always 0.
  std::uint64_t missed_before = 0;
};

struct DepthLevel {
  Side side = Side::kBuy;
  Decimal price;
  Decimal quantity;  // the total at this price; 0: the level was removed
};

// An update of a symbol's book by price level.
struct DepthChange {
  std::string symbol;
  // The levels are the whole book and replace everything received before. True for the first
  // update, and whenever the client resubscribes.
  bool is_snapshot = false;
  std::uint64_t last_update_id = 0;  // increasing; successive updates have no gap
  std::vector<DepthLevel> levels;
};

}  // namespace lockstep::sdk
