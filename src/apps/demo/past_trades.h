// Generates the past trades of the demo's markets.
//
// Four trades make a candle: its open, high, low and close. The exchange replays every trade at its
// first start, so older candles are longer: from one second in the last minutes up to four hours.
// Cost: about 100,000 trades for 120 days, of which the last day has 40 %.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "apps/demo/demo_markets.h"

namespace lockstep {

struct PastTrade {
  std::int64_t price_ticks = 0;
  std::int64_t quantity_lots = 0;  // 0: the market has this price, but no trade
  bool taker_buys = false;
};

struct PastMoment {
  std::int64_t time_ns = 0;
  std::array<PastTrade, kDemoMarkets.size()> trades{};
};

// Covers at least `days` days before `end_ns`, oldest first, and ends at kDemoMarkets' prices.
[[nodiscard]] std::vector<PastMoment> GeneratePastTrades(std::int64_t end_ns, int days,
                                                         std::uint64_t seed);

}  // namespace lockstep
