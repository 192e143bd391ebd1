#include "history/batch_orders.h"

#include "history/records/history_records.h"
#include "history/store/keys.h"

namespace lockstep {

bool BatchOrders::CatchUp() {
  was_read_ = true;
  for (; indexed_rows_ < rows_.size(); ++indexed_rows_) {
    const std::string_view key = rows_[indexed_rows_].key;
    const auto table = static_cast<HistoryTable>(key.front());
    if (table == HistoryTable::kOrders || table == HistoryTable::kClientIds) {
      newest_rows_[std::string(key)] = indexed_rows_;
    }
    has_closing_ = has_closing_ || table == HistoryTable::kClosings;
  }
  return !has_closing_;
}

void BatchOrders::Clear() {
  newest_rows_ = decltype(newest_rows_)();  // frees the buckets too
  indexed_rows_ = 0;
  has_closing_ = false;
  was_read_ = false;
}

bool BatchOrders::Get(std::string_view key, std::string& value) {
  if (static_cast<HistoryTable>(key.front()) == HistoryTable::kOrders) {
    const StoredOrder* const order =
        orders_.FindChanged(SymbolId(KeyNumber32(key, 9)), OrderId(KeyNumber64(key, 13)));
    if (order != nullptr && order->account == AccountId(KeyNumber64(key, 1))) {
      EncodeOrder(*order, value);
      return true;
    }
  }
  const auto row = newest_rows_.find(std::string(key));
  if (row != newest_rows_.end()) {
    value = rows_[row->second].value;
  }
  return row != newest_rows_.end();
}

}  // namespace lockstep
