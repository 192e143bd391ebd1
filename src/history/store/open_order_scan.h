// Reads the result of an OpenQuery in pieces. Every piece shows the state at construction, even if
// the store is written in between.
//
// Cost: construction copies the orders' ids, and the unwritten orders. A piece reads at most kRowsPerPiece orders and as many
// lists.
// Lifetime: holds a snapshot, so the store must not close or reopen meanwhile.
// Threads: the same as HistoryStore.
#pragma once

#include <rocksdb/snapshot.h>

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "base/status.h"
#include "base/strong_id.h"
#include "history/api/history.h"
#include "history/api/unwritten_orders.h"
#include "history/store/open_order_index.h"
#include "history/store/store.h"

namespace lockstep {

class OpenOrderScan {
 public:
  static constexpr std::size_t kRowsPerPiece = 256;

  // `unwritten` may be null, and must be for a query of lists.
  OpenOrderScan(const HistoryStore& store, const OpenOrderIndex& open, const OpenQuery& query,
                UnwrittenOrders* unwritten = nullptr);

  [[nodiscard]] OpenPiece Next();

 private:
  [[nodiscard]] Status ReadOrders(OpenPiece& piece);
  [[nodiscard]] Status ReadLists(OpenPiece& piece);

  const HistoryStore& store_;
  OpenQuery query_;
  std::unique_ptr<rocksdb::ManagedSnapshot> snapshot_;
  std::vector<std::pair<SymbolId, OrderId>> ids_;
  std::map<std::pair<SymbolId, OrderId>, std::string> unwritten_rows_;
  std::size_t next_ = 0;                            // in ids_
  std::map<std::uint64_t, SymbolId> unread_lists_;  // by id
};

}  // namespace lockstep
