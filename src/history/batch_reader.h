// Lets queries read an unfinished batch: its rows, and the rows that the folds still hold back.
//
// Cost: a query sorts only the series that it reads, and only their rows that no query has seen yet.
// A batch that nobody reads pays nothing.
// Threads: the history thread.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "history/folds/ledger_fold.h"
#include "history/folds/order_fold.h"
#include "history/folds/trade_fold.h"
#include "history/store/keys.h"
#include "history/store/row_batch.h"
#include "history/store/row_chains.h"
#include "history/store/unwritten_rows.h"

namespace lockstep {

class BatchReader final : public UnwrittenRows {
 public:
  // The arguments must outlive this object. The batch must stay unsorted until Clear.
  BatchReader(RowBatch& batch, const OrderFold& orders, TradeFold& trades, LedgerFold& ledger)
      : batch_(batch), orders_(orders), trades_(trades), ledger_(ledger) {}

  // Call when the batch is cleared, and after OrderFold::Finish.
  void Clear();
  [[nodiscard]] bool was_read() const { return was_read_; }

  [[nodiscard]] const Rows& Covering(const HistoryKey& prefix) override;
  [[nodiscard]] std::vector<StoredOrder> Changed(AccountId account,
                                                 std::optional<SymbolId> symbol) override;

 private:
  RowBatch& batch_;
  const OrderFold& orders_;
  TradeFold& trades_;
  LedgerFold& ledger_;
  Rows rows_;
  RowChains uncopied_rows_{batch_};
  RowChains uncopied_states_{orders_.states()};
  // By key, the index of the last state of each order that Changed must return.
  std::map<std::string, std::uint32_t, std::less<>> changed_;
  RowChains unlisted_states_{orders_.states()};
  bool was_read_ = false;
};

}  // namespace lockstep
