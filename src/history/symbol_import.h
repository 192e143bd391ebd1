// Stores the rows of symbols that migrate here, and tracks which open orders this cluster holds.
//
// The rows arrive through the log before the symbol opens here. They replace any rows from an
// earlier stay. The symbol's open orders are staged in a separate table until it opens.
// Threads: the history thread.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include "base/status.h"
#include "base/strong_id.h"
#include "history/folds/departed_orders.h"
#include "history/folds/trade_fold.h"
#include "history/store/keys.h"
#include "history/store/open_order_index.h"
#include "history/store/row_batch.h"
#include "history/store/store.h"
#include "protocol/symbol_parts.h"

namespace lockstep {

class SymbolImport {
 public:
  // The arguments must outlive this object.
  SymbolImport(const HistoryStore& store, OpenOrderIndex& open, TradeFold& trades)
      : store_(store), open_(open), trades_(trades), departed_(store) {}

  // Reads the staged and the departed open orders.
  [[nodiscard]] Status Load();
  // Returns kCorruption and skips the row if it is malformed.
  [[nodiscard]] Status Take(SymbolId symbol, const MigratedHistory& piece, RowBatch& rows);
  // The symbol trades here from now on. Returns whether its migration has brought any rows.
  [[nodiscard]] Result<bool> Open(SymbolId symbol, std::int64_t time_ns, RowBatch& rows);
  // The symbol trades elsewhere from now on. Returns false if it had no open orders here.
  bool Leave(SymbolId symbol, RowBatch& rows);
  // Whether a symbol is migrating in.
  [[nodiscard]] bool Any() const { return !staged_orders_.empty(); }

 private:
  [[nodiscard]] Status ImportRow(SymbolId symbol, std::string_view row, RowBatch& rows);
  [[nodiscard]] Status ImportOrder(const HistoryKey& key, std::string_view value, RowBatch& rows);

  const HistoryStore& store_;
  OpenOrderIndex& open_;
  TradeFold& trades_;
  DepartedOrders departed_;
  std::map<SymbolId, DepartedOrders::Orders> staged_orders_;
  std::set<SymbolId> left_;               // symbols that have no orders in open_
  std::map<SymbolId, std::string> rows_;  // the partly received row of each symbol
};

}  // namespace lockstep
