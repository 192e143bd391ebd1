// Turns Trades into rows of trades, aggregate trades and candles of the base intervals.
//
// The current candles are in memory; they are read from the store when a symbol trades for the
// first time after a start. All trades of an aggregate trade are in one log entry. Rows are
// complete only at the end of a log entry.
// Threads: one.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <unordered_map>

#include "base/status.h"
#include "base/strong_id.h"
#include "history/api/history.h"
#include "history/store/candle_rows.h"
#include "history/store/row_batch.h"
#include "history/store/store.h"

namespace lockstep {

class TradeFold {
 public:
  explicit TradeFold(const HistoryStore& store) : store_(store) {}

  // `trade`: a Trade. Its own row is added to `rows` at once. An error: the current candles could
  // not be read; nothing has changed, and the same trade may be applied again.
  [[nodiscard]] Status Apply(std::span<const std::byte> trade, RowBatch& rows);
  // A candle of a base interval that another cluster has built. The next trade continues it if it is
  // the newest one.
  [[nodiscard]] Status Continue(SymbolId symbol, CandleInterval base, const Candle& candle);
  // Adds the changed candles and the last aggregate trades to `rows`.
  void Finish(RowBatch& rows);

 private:
  struct Market {
    // The newest of each interval; without trades: there is none yet.
    std::array<Candle, kBaseIntervals.size()> candles{};
    StoredAggregateTrade aggregate{};  // the newest one; id 0: none since Finish
    bool changed = false;
  };

  [[nodiscard]] Result<Market*> Of(SymbolId symbol);
  void PutCandle(SymbolId symbol, std::size_t base, const Candle& candle, RowBatch& rows);
  void PutAggregate(SymbolId symbol, const StoredAggregateTrade& aggregate, RowBatch& rows);

  const HistoryStore& store_;
  std::unordered_map<std::uint32_t, Market> markets_;
  std::string value_;  // reused buffer
};

}  // namespace lockstep
