// Exports the rows of a symbol that is migrating to another cluster, page by page.
//
// The open orders come first, then all stored rows, then the rows that changed meanwhile. The store
// keeps a change list, so that any node can resume where another stopped.
// Threads: the history thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include "base/status.h"
#include "base/strong_id.h"
#include "history/api/history_page.h"
#include "history/store/keys.h"
#include "history/store/open_order_index.h"
#include "history/store/row_batch.h"
#include "history/store/store.h"

namespace lockstep {

class SymbolExport {
 public:
  // Both arguments must outlive this object.
  SymbolExport(const HistoryStore& store, const OpenOrderIndex& open)
      : store_(store), open_(open) {}

  // Reads which symbols are migrating out.
  [[nodiscard]] Status Load();
  // Starts recording the symbol's changes from `log_position` on.
  void Begin(SymbolId symbol, std::int64_t log_position, RowBatch& rows);
  // The migration has finished or was aborted.
  [[nodiscard]] Status End(SymbolId symbol, RowBatch& rows);
  [[nodiscard]] bool Contains(SymbolId symbol) const { return exports_.contains(symbol); }
  [[nodiscard]] bool Any() const { return !exports_.empty(); }
  // Adds the changes among `rows` to the change list, under the batch's log position. Returns false
  // if there were none.
  [[nodiscard]] bool ListChanges(std::int64_t log_position, RowBatch& rows) const;

  // All rows up to log position `stored` are in the store. Returns kUnavailable if the symbol is
  // not migrating out.
  [[nodiscard]] Result<HistoryPage> Next(SymbolId symbol, const ExportCursor& after,
                                         std::int64_t stored);

 private:
  struct Export {
    std::int64_t since = 0;  // log position
    // The orders that were open when their export began, sorted by id. Empty in other phases.
    std::vector<std::pair<OrderId, AccountId>> orders;
    // The last key of the range being exported (one table, usually one account) when that range
    // began. Newer rows go through the change list, so a busy market cannot prolong this phase.
    std::string last_row;
  };

  [[nodiscard]] Status ReadOpenOrders(SymbolId symbol, Export& state, HistoryPage& page) const;
  [[nodiscard]] Status ReadRows(SymbolId symbol, Export& state, HistoryPage& page) const;
  [[nodiscard]] Status ReadChanges(SymbolId symbol, std::int64_t stored, HistoryPage& page) const;
  [[nodiscard]] Status AddOrder(const HistoryKey& key, HistoryPage& page) const;
  // `rows` is the key prefix of the range being exported.
  [[nodiscard]] bool IsNew(std::string_view key, const HistoryKey& rows, Export& state) const;

  const HistoryStore& store_;
  const OpenOrderIndex& open_;
  std::map<SymbolId, Export> exports_;
};

}  // namespace lockstep
