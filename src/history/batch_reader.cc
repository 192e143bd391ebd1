#include "history/batch_reader.h"

#include <cstddef>
#include <ranges>
#include <string>
#include <utility>

#include "history/records/history_records.h"

namespace lockstep {

void BatchReader::Clear() {
  rows_.clear();
  newest_.clear();
  older_.clear();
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
  ChainNewRows();
  CopyRows(prefix);
  if (table == kOrders) {
    CopyChangedOrders(AccountId(KeyNumber64(prefix.view(), 1)));
  }
  return rows_;
}

void BatchReader::ChainNewRows() {
  newest_.resize(batch_.series_count());
  for (std::size_t row = older_.size(); row < batch_.size(); ++row) {
    older_.push_back(
        std::exchange(newest_[batch_.SeriesOfRow(row)], static_cast<std::uint32_t>(row + 1)));
  }
}

void BatchReader::CopyRows(const HistoryKey& prefix) {
  std::vector<std::uint32_t> newest_first;
  for (const std::uint32_t series : batch_.SeriesWith(prefix)) {
    for (auto link = std::exchange(newest_[series], 0); link != 0; link = older_[link - 1]) {
      newest_first.push_back(link - 1);
    }
  }
  for (const std::uint32_t index : std::views::reverse(newest_first)) {
    if (const RowBatch::Row row = batch_[index]; !row.is_deletion) {
      rows_[std::string(row.key)] = row.value;
    }
  }
}

void BatchReader::CopyChangedOrders(AccountId account) {
  for (const StoredOrder* const order : orders_.TakeUnseen(account)) {
    const HistoryKey key =
        HistoryKey::OfOrder(HistoryTable::kOrders, account, order->symbol, order->order_id);
    CopyRows(key);  // they are older
    EncodeOrder(*order, rows_[std::string(key.view())]);
  }
}

}  // namespace lockstep
