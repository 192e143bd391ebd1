// Reads the stored candles and builds all sixteen intervals from them. The store holds only four
// base intervals, and only candles with trades.
//
// Threads: the same as HistoryStore.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "base/status.h"
#include "base/strong_id.h"
#include "history/api/history.h"
#include "history/store/history_cursor.h"
#include "history/store/store.h"
#include "protocol/candle.h"

namespace lockstep {

inline constexpr std::array<CandleInterval, 4> kBaseIntervals = {
    CandleInterval::k1s, CandleInterval::k1m, CandleInterval::k1h, CandleInterval::k1d};

// The longest base interval from which candles of `interval` can be built.
[[nodiscard]] CandleInterval BaseIntervalOf(CandleInterval interval);

// A cursor over the stored candles of one symbol and base interval, in time order.
class CandleRows {
 public:
  CandleRows(const HistoryStore& store, SymbolId symbol, CandleInterval base,
             PriceSeries series = PriceSeries::kTrades);

  // Moves to the first candle that opens at or after `open_ns`, the last that opens at or before
  // it, or the very first or last. Returns false if there is none or it is unreadable (see status).
  bool Seek(std::int64_t open_ns);
  bool SeekForPrev(std::int64_t open_ns);
  bool SeekToFirst();
  bool SeekToLast();
  bool Next();

  [[nodiscard]] const Candle& candle() const { return candle_; }
  [[nodiscard]] Status status() const;

 private:
  bool DecodeRow(bool found);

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
