// A symbol's ticker statistics over a time window. If the window has no trades, all prices equal
// the last earlier price, and the trade ids are -1.
#pragma once

#include <cstdint>

#include "base/int128.h"

namespace lockstep {

struct TickerStatistics {
  std::int64_t open = 0;
  std::int64_t high = 0;
  std::int64_t low = 0;
  std::int64_t last = 0;
  std::int64_t last_quantity = 0;
  std::int64_t change = 0;                      // last - open
  std::int64_t change_thousandths_percent = 0;  // of open, rounded half away from zero
  std::int64_t previous_close = 0;              // the last price before the window; 0: none
  Int128 average = 0;                           // see AveragePriceOf
  std::int64_t volume = 0;
  Int128 quote_volume = 0;
  std::int64_t first_trade_id = -1;
  std::int64_t last_trade_id = -1;
  std::uint64_t trade_count = 0;
  std::int64_t open_time_ns = 0;
  std::int64_t close_time_ns = 0;
  std::int64_t next_change_ns = INT64_MAX;  // when old trades leave the window

  // Sets all prices for a window without trades.
  void SetPrice(std::int64_t price) { open = high = low = last = price; }
  // Computes the fields that depend on the trades (a Candle or a TickerWindow::Totals). Requires
  // that `last` is set and that there is at least one trade.
  template <class Trades>
  void Take(const Trades& trades, int price_scale) {
    open = trades.open;
    high = trades.high;
    low = trades.low;
    volume = trades.volume;
    quote_volume = trades.quote_volume;
    first_trade_id = static_cast<std::int64_t>(trades.first_trade_id);
    last_trade_id = static_cast<std::int64_t>(trades.last_trade_id);
    trade_count = trades.trade_count;
    Compare(price_scale);
  }

 private:
  void Compare(int price_scale);
};

// Returns quote volume / volume, truncated to 10^-8, or to ticks if those are finer. Returns the last
// price if the volume is 0 or has reached kMaxVolume.
[[nodiscard]] Int128 AveragePriceOf(Int128 quote_volume, std::int64_t volume,
                                    std::int64_t last_price_ticks, int price_scale);

}  // namespace lockstep
