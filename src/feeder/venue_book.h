// The price levels of another venue's order book, without their quantities.
//
// Cost: logarithmic in the number of levels.
// Threads: not synchronised.
#pragma once

#include <cstdint>
#include <optional>
#include <set>

#include "feeder/wide_decimal.h"

namespace lockstep {

// Returns nullopt if a side is zero (empty) or the two are crossed.
[[nodiscard]] inline std::optional<WideDecimal> MidPrice(WideDecimal bid, WideDecimal ask) {
  return !bid.IsZero() && bid <= ask ? std::optional(bid.MeanWith(ask)) : std::nullopt;
}

class VenueBook {
 public:
  enum class Side : std::uint8_t { kBid, kAsk };

  // A quantity of zero removes the level.
  void Set(Side side, WideDecimal price, WideDecimal quantity) {
    std::set<WideDecimal>& levels = side == Side::kBid ? bids_ : asks_;
    if (quantity.IsZero()) {
      levels.erase(price);
    } else {
      levels.insert(price);
    }
  }

  [[nodiscard]] std::optional<WideDecimal> Mid() const {
    return bids_.empty() || asks_.empty() ? std::nullopt
                                          : MidPrice(*bids_.rbegin(), *asks_.begin());
  }

 private:
  std::set<WideDecimal> bids_;
  std::set<WideDecimal> asks_;
};

}  // namespace lockstep
