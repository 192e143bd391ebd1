// The state that the streams keep for one symbol, with or without subscribers: its number format,
// book, last trade, candles and last 24 hours.
//
// Threads: the router thread.
#pragma once

#include <cstdint>

#include "base/int128.h"
#include "market_data/streams/market/candle_fold.h"
#include "market_data/streams/market/json_text.h"
#include "market_data/streams/market/market_seed.h"
#include "market_data/streams/market/ticker_statistics.h"
#include "market_data/streams/market/ticker_window.h"
#include "market_data/symbol_book.h"
#include "protocol/contract_mark.h"

namespace lockstep {

// One fill, as it is published.
struct TradeTick {
  std::uint64_t trade_id = 0;
  std::uint64_t aggregate_trade_id = 0;
  std::int64_t price_ticks = 0;
  std::int64_t quantity_lots = 0;
  std::int64_t time_ns = 0;  // engine time
  bool taker_is_buyer = false;
};

// The best level of each side; 0: the side is empty.
struct BestPrices {
  std::int64_t bid_ticks = 0;
  std::int64_t bid_lots = 0;
  std::int64_t ask_ticks = 0;
  std::int64_t ask_lots = 0;

  friend bool operator==(const BestPrices&, const BestPrices&) = default;
};

struct AveragePrice {
  Int128 price = 0;  // in 10^-8; the last price if the window has no trades
  std::int64_t last_trade_ns = 0;
  std::int64_t next_change_ns = INT64_MAX;  // when old trades leave the window
};

class SymbolMarket {
 public:
  explicit SymbolMarket(const SymbolBook& book) : book_(book) {}

  void SetText(const SymbolText& text) { text_ = text; }
  // Marks the symbol as a perpetual contract, whose messages use the futures format.
  void MakeContract(AccountId fund) { fund_ = fund; }
  void SetMark(const ContractMark& mark) { mark_ = mark; }
  // Replaces the state built from all earlier trades.
  void Seed(const SymbolSeed& seed);

  // Whether `time_ns` is in a later second than the last trade, so that RollTo must precede Add.
  [[nodiscard]] bool NeedsRoll(std::int64_t time_ns) const { return candles_.NeedsRoll(time_ns); }
  void RollTo(std::int64_t time_ns);
  void Add(const TradeTick& trade);

  [[nodiscard]] const SymbolBook& book() const { return book_; }
  [[nodiscard]] const SymbolText& text() const { return text_; }
  [[nodiscard]] bool is_contract() const { return !fund_.IsNone(); }
  [[nodiscard]] AccountId fund() const { return fund_; }
  [[nodiscard]] const ContractMark& mark() const { return mark_; }
  [[nodiscard]] const LastTrade& last() const { return last_; }
  [[nodiscard]] Candle CurrentCandle(CandleInterval interval) const {
    return candles_.Present(interval);
  }
  [[nodiscard]] BestPrices Best() const;

  // As of `wall_ns`, or of the last trade if that is later.
  [[nodiscard]] TickerStatistics Statistics(
      std::int64_t wall_ns, std::int64_t window_minutes = TickerWindow::kWindowMinutes);
  [[nodiscard]] AveragePrice Average(std::int64_t wall_ns) const;

 private:
  const SymbolBook& book_;
  SymbolText text_;
  CandleFold candles_;
  TickerWindow window_;
  LastTrade last_;
  AccountId fund_;
  ContractMark mark_;
};

}  // namespace lockstep
