// Finds orders among the rows and the changed orders of an unfinished batch.
//
// Cost: the first query after some entries indexes their rows. A batch that nobody reads pays nothing.
// Threads: the history thread.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "history/api/unwritten_orders.h"
#include "history/folds/order_fold.h"
#include "history/store/row_batch.h"

namespace lockstep {

class BatchOrders final : public UnwrittenOrders {
 public:
  // Both arguments must outlive this object.
  BatchOrders(const RowBatch& rows, OrderFold& orders) : rows_(rows), orders_(orders) {}

  // Call before each query, while the rows are unsorted. Returns false if the batch has a closing,
  // whose order only the store can find.
  [[nodiscard]] bool CatchUp();
  // Call when the rows are cleared.
  void Clear();
  [[nodiscard]] bool was_read() const { return was_read_; }

  [[nodiscard]] bool Get(std::string_view key, std::string& value) override;
  [[nodiscard]] std::vector<StoredOrder> Changed(AccountId account,
                                                 std::optional<SymbolId> symbol) override {
    return orders_.ChangedOf(account, symbol);
  }

 private:
  const RowBatch& rows_;
  OrderFold& orders_;
  std::unordered_map<std::string, std::size_t> newest_rows_;  // by key
  std::size_t indexed_rows_ = 0;
  bool has_closing_ = false;
  bool was_read_ = false;
};

}  // namespace lockstep
