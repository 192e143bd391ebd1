// Lets queries read an unfinished batch: its rows, and the rows that the folds still hold back.
//
// Cost: a query sorts only the series that it reads, and only their rows that no query has seen yet.
// A batch that nobody reads pays nothing.
// Threads: the history thread.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "history/folds/ledger_fold.h"
#include "history/folds/order_fold.h"
#include "history/folds/trade_fold.h"
#include "history/store/keys.h"
#include "history/store/row_batch.h"
#include "history/store/unwritten_rows.h"

namespace lockstep {

class BatchReader final : public UnwrittenRows {
 public:
  // The arguments must outlive this object. The batch must stay unsorted until Clear.
  BatchReader(RowBatch& batch, OrderFold& orders, TradeFold& trades, LedgerFold& ledger)
      : batch_(batch), orders_(orders), trades_(trades), ledger_(ledger) {}

  // Call when the batch is cleared.
  void Clear();
  [[nodiscard]] bool was_read() const { return was_read_; }

  [[nodiscard]] const Rows& Covering(const HistoryKey& prefix) override;
  [[nodiscard]] std::vector<StoredOrder> Changed(AccountId account,
                                                 std::optional<SymbolId> symbol) override {
    was_read_ = true;
    return orders_.ChangedOf(account, symbol);
  }

 private:
  void ChainNewRows();
  void CopyRows(const HistoryKey& prefix);
  void CopyChangedOrders(AccountId account);

  RowBatch& batch_;
  OrderFold& orders_;
  TradeFold& trades_;
  LedgerFold& ledger_;
  Rows rows_;
  // The rows of a series that rows_ lacks are a chain, newest first. A link is a row's index + 1.
  std::vector<std::uint32_t> newest_;  // by series
  std::vector<std::uint32_t> older_;   // by row
  bool was_read_ = false;
};

}  // namespace lockstep
