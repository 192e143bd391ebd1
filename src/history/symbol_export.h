// Gives the rows of symbols that move to another cluster, page by page.
//
// First come the open orders, then all stored rows, then what has changed meanwhile. The store has a
// list of the changes, so that any node can go on where another one has stopped.
// Threads: the writer's.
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
  // Both must outlive this object.
  SymbolExport(const HistoryStore& store, const OpenOrderIndex& open)
      : store_(store), open_(open) {}

  // Reads which symbols are leaving.
  [[nodiscard]] Status Load();
  // From this position of the log on, the changes of the symbol are listed.
  void Begin(SymbolId symbol, std::int64_t position, RowBatch& rows);
  // The symbol has left, or stays.
  [[nodiscard]] Status End(SymbolId symbol, RowBatch& rows);
  [[nodiscard]] bool Any() const { return !leaving_.empty(); }
  // Lists the changes among these rows, which will be stored together as of this position. False:
  // there were none.
  [[nodiscard]] bool ListChanges(std::int64_t position, RowBatch& rows) const;

  // `stored`: all rows up to this position are in the store. kUnavailable: the symbol is not leaving.
  [[nodiscard]] Result<HistoryPage> Next(SymbolId symbol, const RowsPlace& after,
                                         std::int64_t stored);

 private:
  struct Leaving {
    std::int64_t since = 0;  // position
    // The open orders when their reading began, by id. Empty before and after.
    std::vector<std::pair<OrderId, AccountId>> orders;
    // The last one of the rows that are being read (of one table, and of one account in most) when
    // their reading began. Newer ones are among the changes, so a busy market does not delay the end.
    std::string last_row;
  };

  [[nodiscard]] Status ReadOpenOrders(SymbolId symbol, Leaving& leaving, HistoryPage& page) const;
  [[nodiscard]] Status ReadRows(SymbolId symbol, Leaving& leaving, HistoryPage& page) const;
  [[nodiscard]] Status ReadChanges(SymbolId symbol, std::int64_t stored, HistoryPage& page) const;
  [[nodiscard]] Status AddOrder(const HistoryKey& key, HistoryPage& page) const;
  // `rows`: what the keys of the rows that are being read begin with.
  [[nodiscard]] bool IsNew(std::string_view key, const HistoryKey& rows, Leaving& leaving) const;

  const HistoryStore& store_;
  const OpenOrderIndex& open_;
  std::map<SymbolId, Leaving> leaving_;
};

}  // namespace lockstep
