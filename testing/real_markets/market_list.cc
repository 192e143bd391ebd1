#include "testing/real_markets/market_list.h"

#include <algorithm>
#include <fstream>
#include <map>
#include <sstream>
#include <string>
#include <vector>

namespace lockstep::testing_markets {
namespace {

// Prices the assets that trade against one with a known price. Returns whether there were any.
bool PriceNeighbours(RealVenue& venue) {
  std::map<std::string, std::vector<double>> estimates;
  for (const RealMarket& market : venue.markets) {
    const double price = kTypicalTicks * std::stod(market.tick_size);
    const bool knows_base = venue.usd_prices.contains(market.base);
    const bool knows_quote = venue.usd_prices.contains(market.quote);
    if (knows_quote && !knows_base) {
      estimates[market.base].push_back(venue.usd_prices[market.quote] * price);
    } else if (knows_base && !knows_quote) {
      estimates[market.quote].push_back(venue.usd_prices[market.base] / price);
    }
  }
  for (auto& [asset, prices] : estimates) {
    std::ranges::sort(prices);
    venue.usd_prices[asset] = prices[prices.size() / 2];
  }
  return !estimates.empty();
}

}  // namespace

std::map<std::string, RealVenue> ReadRealVenues(const std::string& path) {
  std::map<std::string, RealVenue> venues;
  std::ifstream file(path);
  std::string line;
  std::getline(file, line);  // the header
  while (std::getline(file, line)) {
    std::vector<std::string> fields;
    std::istringstream row(line);
    for (std::string field; std::getline(row, field, ',');) {
      fields.push_back(field);
    }
    const std::string& name = fields.at(1);
    const std::string& quote = fields.at(4);
    venues[fields.at(0)].markets.push_back({.name = name,
                                            .base = name.substr(0, name.size() - quote.size()),
                                            .quote = quote,
                                            .tick_size = fields.at(6),
                                            .step_size = fields.at(7)});
  }
  for (auto& [name, venue] : venues) {
    venue.usd_prices = {{"USD", 1}, {"USDT", 1}, {"USDC", 1}, {"BUSD", 1}};
    while (PriceNeighbours(venue)) {
    }
  }
  return venues;
}

}  // namespace lockstep::testing_markets
