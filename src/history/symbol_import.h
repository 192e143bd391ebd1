// Stores the rows of symbols that come from another cluster, and says which open orders are here.
//
// The rows come through the log, before the symbol is open here. They replace older ones from the
// last time when the symbol was here. Its open orders wait in a table of their own until then.
// Threads: the writer's.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "base/status.h"
#include "base/strong_id.h"
#include "history/folds/trade_fold.h"
#include "history/store/keys.h"
#include "history/store/open_order_index.h"
#include "history/store/row_batch.h"
#include "history/store/store.h"
#include "protocol/symbol_parts.h"

namespace lockstep {

class SymbolImport {
 public:
  // All must outlive this object.
  SymbolImport(const HistoryStore& store, OpenOrderIndex& open, TradeFold& trades)
      : store_(store), open_(open), trades_(trades) {}

  // Reads the open orders that wait.
  [[nodiscard]] Status Load();
  // kCorruption: it is not a row; it is left out.
  [[nodiscard]] Status Take(SymbolId symbol, const MovedHistory& piece, RowBatch& rows);
  // The symbol trades here from now on. False: it did before.
  bool Open(SymbolId symbol, RowBatch& rows);
  // It trades elsewhere. False: no order of it was open here.
  bool Leave(SymbolId symbol, RowBatch& rows);
  // Whether a symbol is on its way.
  [[nodiscard]] bool Any() const { return !coming_.empty(); }

 private:
  using OrderPlace = std::pair<AccountId, OrderId>;

  [[nodiscard]] Status TakeRow(SymbolId symbol, std::string_view row, RowBatch& rows);
  [[nodiscard]] Status TakeOrder(const HistoryKey& key, std::string_view value, RowBatch& rows);

  const HistoryStore& store_;
  OpenOrderIndex& open_;
  TradeFold& trades_;
  std::map<SymbolId, std::set<OrderPlace>> coming_;
  std::set<SymbolId> left_;               // nothing in open_ is of these
  std::map<SymbolId, std::string> rows_;  // the pieces so far of a row
};

}  // namespace lockstep
