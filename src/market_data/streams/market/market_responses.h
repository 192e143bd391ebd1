// Builds the responses to a MarketQuery in the format of Binance's REST API (api/v3/depth,
// ticker/24hr, ticker/price, ticker/bookTicker, avgPrice).
// Threads: the router thread.
#pragma once

#include <cstdint>
#include <span>
#include <string>

#include "market_data/stream_feed.h"
#include "market_data/streams/market/symbol_market.h"

namespace lockstep {

// `markets` are the query's known symbols. An array response lists them in this order; any other
// response describes the first market, or is "{}" if there is none.
[[nodiscard]] std::string BuildMarketResponse(const MarketQuery& query,
                                              std::span<SymbolMarket* const> markets,
                                              std::int64_t wall_ns);

}  // namespace lockstep
