#include "node/market_seed_loader.h"

#include <utility>

namespace lockstep {

SymbolSeed SeedOf(StoredMarket market) {
  return {.minutes = std::move(market.minutes),
          .present = market.current,
          .last = {.trade_id = market.last_trade.trade_id.value(),
                   .price_ticks = market.last_trade.price,
                   .quantity_lots = market.last_trade.quantity,
                   .time_ns = market.last_trade.time_ns}};
}

Result<MarketSeed> ReadMarketSeed(const HistoryRecorder& history) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto markets, history.LoadMarkets());
  MarketSeed seed;
  seed.position = history.stored_position();
  for (StoredMarket& market : markets) {
    const SymbolId symbol = market.symbol;
    seed.symbols[symbol] = SeedOf(std::move(market));
  }
  return seed;
}

}  // namespace lockstep
