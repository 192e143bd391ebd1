// Answers to MarketQuery in the form of Binance's REST API (api/v3/depth, ticker/24hr,
// ticker/price, ticker/bookTicker, avgPrice).
// Threads: the router's.
#pragma once

#include <cstdint>
#include <span>
#include <string>

#include "market_data/stream_feed.h"
#include "market_data/streams/market/symbol_market.h"

namespace lockstep {

// `markets`: the known symbols of the query. An array has them in this order; otherwise the answer
// is the first one, or "{}" if there is none.
[[nodiscard]] std::string AnswerMarketQuery(const MarketQuery& query,
                                            std::span<SymbolMarket* const> markets,
                                            std::int64_t wall_ns);

}  // namespace lockstep
