#include "market_data/streams/market/symbol_market.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "market_data/depth_fold.h"
#include "market_data/price_levels.h"
#include "market_data/streams/market/market_seed.h"
#include "market_data/streams/market/ticker_statistics.h"
#include "protocol/candle.h"

namespace lockstep {

void SymbolMarket::Seed(const SymbolSeed& seed) {
  window_ = TickerWindow();
  const Candle& present = seed.present[static_cast<std::size_t>(CandleInterval::k1m)];
  for (const Candle& minute : seed.minutes) {
    if (present.trade_count == 0 || minute.open_ns < present.open_ns) {
      window_.Add(minute);
    }
  }
  candles_.Seed(seed.present);
  last_ = seed.last;
}

void SymbolMarket::RollTo(std::int64_t time_ns) {
  candles_.RollTo(time_ns, [this](const Candle& minute) { window_.Add(minute); });
}

void SymbolMarket::Add(const TradeTick& trade) {
  candles_.Add(trade.price_ticks, trade.quantity_lots, trade.taker_is_buyer, trade.trade_id);
  last_ = {.trade_id = trade.trade_id,
           .price_ticks = trade.price_ticks,
           .quantity_lots = trade.quantity_lots,
           .time_ns = trade.time_ns};
}

BestPrices SymbolMarket::Best() const {
  const auto read_first = [this](BookSide side, std::int64_t& ticks, std::int64_t& lots) {
    book_.depth().levels(side).VisitBestFirst(
        [&](std::int64_t price_ticks, const DepthLevel& level) {
          ticks = price_ticks;
          lots = level.quantity_lots;
          return false;
        });
  };
  BestPrices best;
  read_first(BookSide::kBuy, best.bid_ticks, best.bid_lots);
  read_first(BookSide::kSell, best.ask_ticks, best.ask_lots);
  return best;
}

TickerStatistics SymbolMarket::Statistics(std::int64_t wall_ns, std::int64_t window_minutes) {
  const std::int64_t now_ns = std::max(wall_ns, last_.time_ns);
  const Candle present = candles_.Present(CandleInterval::k1m);
  const TickerWindow::Totals totals = window_minutes < TickerWindow::kWindowMinutes
                                          ? window_.RecentTotalsAt(now_ns, present, window_minutes)
                                          : window_.TotalsAt(now_ns, present);
  TickerStatistics statistics;
  statistics.SetPrice(last_.price_ticks);
  statistics.last_quantity = last_.quantity_lots;
  statistics.previous_close = totals.previous_close;
  statistics.open_time_ns = totals.start_ns;
  statistics.close_time_ns = now_ns;
  if (totals.trade_count != 0) {
    statistics.Take(totals, text_.price_scale());
    statistics.next_change_ns = totals.next_change_ns;
  }
  return statistics;
}

AveragePrice SymbolMarket::Average(std::int64_t wall_ns) const {
  const std::int64_t now_ns = std::max(wall_ns, last_.time_ns);
  const TickerWindow::Average average =
      window_.AverageAt(now_ns, candles_.Present(CandleInterval::k1m));
  return {.price = AveragePriceOf(average.quote_volume, average.volume, last_.price_ticks,
                                  text_.price_scale()),
          .last_trade_ns = last_.time_ns,
          .next_change_ns = average.next_change_ns};
}

}  // namespace lockstep
