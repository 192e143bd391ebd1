// Turns ExecutionReports into rows of orders, fills, changes, client ids and open orders.
//
// A report carries the order's full state, so the fold reads no earlier row, and many reports of
// one order become one row. Rows are complete only at the end of a log entry.
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <unordered_map>
#include <vector>

#include "base/strong_id.h"
#include "history/api/history.h"
#include "history/store/open_order_index.h"
#include "history/store/row_batch.h"

namespace lockstep {

class OrderFold {
 public:
  explicit OrderFold(OpenOrderIndex& open) : open_(open) {}

  // `report` is an ExecutionReport of any type except STATUS. Its fill, change and client id rows
  // are added to `rows` immediately.
  void Apply(std::span<const std::byte> report, RowBatch& rows);
  // Adds the rows of all changed orders to `rows`, and updates the open orders.
  void Finish(RowBatch& rows);

  // Number of orders changed since Finish.
  [[nodiscard]] std::size_t changed() const { return changed_.size(); }

 private:
  struct Key {
    std::uint64_t account;
    std::uint64_t order_id;
    std::uint32_t symbol;
    friend bool operator==(const Key&, const Key&) = default;
  };
  struct KeyHash {
    std::size_t operator()(const Key& key) const;
  };

  StoredOrder& Of(AccountId account, SymbolId symbol, OrderId order_id);

  OpenOrderIndex& open_;
  std::unordered_map<Key, std::size_t, KeyHash> index_;  // index in changed_
  std::vector<StoredOrder> changed_;
  std::string value_;  // reused buffer
};

}  // namespace lockstep
