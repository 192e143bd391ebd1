// One price from another venue.
#pragma once

#include <cstdint>
#include <string>

namespace lockstep {

struct VenuePrice {
  std::string symbol;    // the venue's own symbol name
  std::int64_t price;    // in 1e-8 of the quote asset; from 1 to limits::kMaxAmount
  std::int64_t time_ns;  // the venue's timestamp, since 1970; 0 if the message has none

  friend bool operator==(const VenuePrice&, const VenuePrice&) = default;
};

}  // namespace lockstep
