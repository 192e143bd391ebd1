#include "history/folds/lost_orders.h"

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "history/api/history.h"
#include "history/records/history_records.h"
#include "history/store/keys.h"

namespace lockstep {

Status ExpireLostOrders(const HistoryStore& store, SymbolId symbol, std::int64_t time_ns,
                        RowBatch& rows) {
  std::map<std::string, StoredOrder> open;
  const auto symbol_of = [](std::string_view key) { return SymbolId(KeyNumber32(key, 1 + 8)); };
  const auto visit = [&](std::string_view key, std::string_view value) {
    if (StoredOrder order; DecodeOrder(value, order).ok() && order.is_open) {
      open[std::string(key)] = std::move(order);
    } else {
      open.erase(std::string(key));
    }
  };
  HistoryCursor cursor(store, HistoryKey(HistoryTable::kOrders));
  for (bool more = cursor.SeekToFirst(); more;) {
    const SymbolId found = symbol_of(cursor.key());
    if (found == symbol) {
      visit(cursor.key(), cursor.value());
      more = cursor.Next();
    } else {
      const std::uint64_t account = KeyNumber64(cursor.key(), 1) + (found < symbol ? 0 : 1);
      more = account != 0 &&
             cursor.Seek(HistoryKey::Prefix(HistoryTable::kOrders, AccountId(account), symbol));
    }
  }
  LOCKSTEP_RETURN_IF_ERROR(cursor.status());
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const RowBatch::Row row = rows[i];
    if (row.key.front() == static_cast<char>(HistoryTable::kOrders) &&
        symbol_of(row.key) == symbol) {
      visit(row.key, row.value);
    }
  }
  std::string value;
  for (auto& [key, order] : open) {
    order.status = sbe::OrderStatus::EXPIRED;
    order.end_reason = sbe::EndReason::MIGRATION;
    order.leaves_quantity = 0;
    order.updated_ns = time_ns;
    order.is_open = false;
    EncodeOrder(order, value);
    rows.Put(HistoryKey::FromBytes(key), value);
  }
  return Status::Ok();
}

}  // namespace lockstep
