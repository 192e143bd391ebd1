// The spot markets of real venues, with a plausible price for each asset.
//
// The file has ticks and steps, but no prices. Venues choose ticks that give a price four or five
// digits, so a market trades at about kTypicalTicks. An asset's price is the median over its markets
// against assets whose price is known, starting with the dollars.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace lockstep::testing_markets {

inline constexpr std::int64_t kTypicalTicks = 5'000;

struct RealMarket {
  std::string name;
  std::string base;
  std::string quote;
  std::string tick_size;
  std::string step_size;
};

struct RealVenue {
  std::vector<RealMarket> markets;
  std::map<std::string, double> usd_prices;  // by asset
};

// `path` is a file in the format of Lean's symbol properties. Returns the venues by name.
[[nodiscard]] std::map<std::string, RealVenue> ReadRealVenues(const std::string& path);

}  // namespace lockstep::testing_markets
