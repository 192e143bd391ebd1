// The price levels of another venue's order book.
//
// Cost: logarithmic in the number of levels.
// Threads: not synchronised.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>

#include "services/feeder/wide_decimal.h"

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
    Levels& levels = side == Side::kBid ? bids_ : asks_;
    if (const auto old = levels.extract(price)) {
      hash_ -= old.mapped();
    }
    if (!quantity.IsZero()) {
      hash_ += levels[price] = std::hash<std::string>()(price.Text() + " " + quantity.Text());
    }
  }

  [[nodiscard]] std::optional<WideDecimal> Mid() const {
    return bids_.empty() || asks_.empty() ? std::nullopt
                                          : MidPrice(bids_.rbegin()->first, asks_.begin()->first);
  }
  // Equal for equal books, however they were built.
  [[nodiscard]] std::size_t hash() const { return hash_; }

 private:
  using Levels = std::map<WideDecimal, std::size_t>;  // each level's hash, by price

  Levels bids_;
  Levels asks_;
  std::size_t hash_ = 0;
};

}  // namespace lockstep
