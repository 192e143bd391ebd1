// The stored candles, and how all sixteen intervals are built from them. Only four base intervals
// are stored, and only candles with trades.
//
// Threads: those of the store.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "base/status.h"
#include "base/strong_id.h"
#include "history/api/history.h"
#include "history/store/store.h"
#include "protocol/candle.h"

namespace lockstep {

inline constexpr std::array<CandleInterval, 4> kBaseIntervals = {
    CandleInterval::k1s, CandleInterval::k1m, CandleInterval::k1h, CandleInterval::k1d};

// The longest base interval from which candles of `interval` can be built.
[[nodiscard]] CandleInterval BaseIntervalOf(CandleInterval interval);

// The stored candles of a symbol and base interval, in order of time.
class CandleRows {
 public:
  CandleRows(const HistoryStore& store, SymbolId symbol, CandleInterval base,
             PriceSeries series = PriceSeries::kTrades);

  // Moves to the first candle that opens at or after `open_ns`, to the last one that opens at or
  // before it, or to the first or last of all. False: there is none, or it cannot be read (see
  // status).
  bool Seek(std::int64_t open_ns);
  bool SeekForPrev(std::int64_t open_ns);
  bool SeekToFirst();
  bool SeekToLast();
  bool Next();

  // The current candle.
  [[nodiscard]] const Candle& candle() const { return candle_; }
  [[nodiscard]] Status status() const;

 private:
  bool Take(bool found);

  SymbolId symbol_;
  CandleInterval base_;
  PriceSeries series_;
  HistoryCursor cursor_;
  Candle candle_;
  Status status_;
};

// See HistoryView::Candles.
[[nodiscard]] Result<std::vector<Candle>> ReadCandles(const HistoryStore& store, SymbolId symbol,
                                                      CandleInterval interval,
                                                      const HistoryRange& range,
                                                      std::int64_t now_ns,
                                                      PriceSeries series = PriceSeries::kTrades);

}  // namespace lockstep
