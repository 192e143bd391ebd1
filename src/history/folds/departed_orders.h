// Remembers the orders that were open when their symbol left, because their rows stay behind.
//
// A symbol that returns brings a newer row for each of them, unless a cluster has lost the order
// with its log. No event reports the end of such an order, so its row expires here.
// Memory: about 64 bytes for each order, while its symbol is away.
// Threads: the history thread.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <utility>

#include "base/status.h"
#include "base/strong_id.h"
#include "history/store/open_order_index.h"
#include "history/store/row_batch.h"
#include "history/store/store.h"

namespace lockstep {

class DepartedOrders {
 public:
  using Orders = std::set<std::pair<AccountId, OrderId>>;

  // The store must outlive this object.
  explicit DepartedOrders(const HistoryStore& store) : store_(store) {}

  [[nodiscard]] Status Load();
  void Add(SymbolId symbol, Orders orders, RowBatch& rows);
  // The order's row has come back, so ExpireLost need not read it.
  void OnImported(SymbolId symbol, AccountId account, OrderId order_id);
  // The symbol has reopened. Adds an EXPIRED row for each departed order that `open` lacks, and
  // that the store or `rows` shows as open.
  [[nodiscard]] Status ExpireLost(SymbolId symbol, const OpenOrderIndex& open, std::int64_t time_ns,
                                  RowBatch& rows);

 private:
  const HistoryStore& store_;
  std::map<SymbolId, Orders> orders_;
};

}  // namespace lockstep
