#include "history/batch_reader.h"

#include "base/assert.h"
#include "history/records/history_records.h"

namespace lockstep {

void BatchReader::Clear() {
  rows_.clear();
  changed_.clear();
  for (RowChains* const chains : {&uncopied_rows_, &uncopied_states_, &unlisted_states_}) {
    chains->Clear();
  }
  was_read_ = false;
}

const UnwrittenRows::Rows& BatchReader::Covering(const HistoryKey& prefix) {
  using enum HistoryTable;
  was_read_ = true;
  const HistoryTable table = prefix.table();
  if (table == kAggregateTrades || table == kCandles) {
    trades_.Finish(batch_);
  } else if (table == kLedger || table == kBookTotals) {
    ledger_.Finish(batch_);
  }
  for (const std::uint32_t index : uncopied_rows_.Take(prefix)) {
    if (const RowBatch::Row row = batch_[index]; !row.is_deletion) {
      rows_[std::string(row.key)] = row.value;
    }
  }
  if (table == kOrders) {  // the states are newer than the batch's orders
    for (const std::uint32_t index : uncopied_states_.Take(prefix)) {
      const ChangedOrder order = OrderFold::ChangeOf(orders_.states()[index]);
      rows_[std::string(order.key)] = order.record;
    }
  }
  return rows_;
}

std::vector<StoredOrder> BatchReader::Changed(AccountId account, std::optional<SymbolId> symbol) {
  was_read_ = true;
  HistoryKey prefix = HistoryKey(HistoryTable::kOrders).Put64(account.value());
  if (symbol) {
    prefix.Put32(symbol->value());
  }
  for (const std::uint32_t index : unlisted_states_.Take(prefix)) {
    const ChangedOrder order = OrderFold::ChangeOf(orders_.states()[index]);
    if (order.is_open || !order.is_new) {
      changed_[std::string(order.key)] = index;
    } else {
      changed_.erase(std::string(order.key));
    }
  }
  std::vector<StoredOrder> orders;
  for (auto own = changed_.lower_bound(prefix.view());
       own != changed_.end() && own->first.starts_with(prefix.view()); ++own) {
    const ChangedOrder change = OrderFold::ChangeOf(orders_.states()[own->second]);
    StoredOrder& order = orders.emplace_back();
    order.account = account;
    order.symbol = SymbolId(KeyNumber32(change.key, 1 + 8));
    order.order_id = change.id;
    const Status decoded = DecodeOrder(change.record, order);
    LOCKSTEP_ASSERT(decoded.ok());  // the fold has just encoded it
  }
  return orders;
}

}  // namespace lockstep
