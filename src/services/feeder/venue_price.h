// One price from another venue.
#pragma once

#include <cstdint>

#include "services/feeder/wide_decimal.h"

namespace lockstep {

struct VenuePrice {
  WideDecimal price;     // above 0
  std::int64_t time_ns;  // since 1970: when the price was last known to hold
};

}  // namespace lockstep
