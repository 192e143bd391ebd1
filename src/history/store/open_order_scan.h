// Reads the result of an OpenQuery in pieces. Every piece shows the state at construction, even if
// the store is written in between.
//
// Cost: construction copies the orders' ids, and the unwritten orders and lists. A piece reads at
// most kRowsPerPiece orders and as many lists.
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
#include "history/store/keys.h"
#include "history/store/open_order_index.h"
#include "history/store/store.h"
#include "history/store/unwritten_rows.h"

namespace lockstep {

class OpenOrderScan {
 public:
  static constexpr std::size_t kRowsPerPiece = 256;

  OpenOrderScan(const HistoryStore& store, const OpenOrderIndex& open, const OpenQuery& query);

  [[nodiscard]] OpenPiece Next();

 private:
  void CopyUnwritten(UnwrittenRows& unwritten);
  [[nodiscard]] Result<bool> Get(const HistoryKey& key, std::string& value) const;
  [[nodiscard]] Status ReadOrders(OpenPiece& piece);
  [[nodiscard]] Status ReadLists(OpenPiece& piece);

  const HistoryStore& store_;
  OpenQuery query_;
  std::unique_ptr<rocksdb::ManagedSnapshot> snapshot_;
  std::vector<std::pair<SymbolId, OrderId>> ids_;
  UnwrittenRows::Rows unwritten_;
  std::size_t next_ = 0;                            // in ids_
  std::map<std::uint64_t, SymbolId> unread_lists_;  // by id
};

}  // namespace lockstep
