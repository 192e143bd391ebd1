// Turns Trades into rows of trades, aggregate trades and candles of the base intervals.
//
// The current candles are kept in memory, and loaded at a symbol's first trade after startup. All
// trades of an aggregate trade are in one log entry. Rows are complete only at the end of an entry.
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

  // Adds the Trade's own row to `rows` immediately. Fails if the current candles are unreadable.
  // Nothing has changed then, and the caller may retry the trade.
  [[nodiscard]] Status Apply(std::span<const std::byte> trade, RowBatch& rows);
  // Adopts a base interval candle from another cluster. If it is the newest candle, the next trade
  // continues it.
  [[nodiscard]] Status Continue(SymbolId symbol, CandleInterval base, const Candle& candle);
  // Adds the changed candles and the last aggregate trades to `rows`.
  void Finish(RowBatch& rows);

 private:
  struct Market {
    // The newest candle of each interval. A trade count of 0 means that there is none yet.
    std::array<Candle, kBaseIntervals.size()> candles{};
    StoredAggregateTrade aggregate{};  // the newest; id 0: none since Finish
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
