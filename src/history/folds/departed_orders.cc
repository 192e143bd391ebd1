#include "history/folds/departed_orders.h"

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>

#include "history/api/history.h"
#include "history/records/history_records.h"
#include "history/store/history_cursor.h"
#include "history/store/keys.h"

namespace lockstep {
namespace {

constexpr std::size_t kDepartedOrderBytes = 8 + 8;  // the account and the order id

HistoryKey DepartedPrefix() { return HistoryKey::OfMeta("departed"); }

}  // namespace

Status DepartedOrders::Load() {
  const HistoryKey prefix = DepartedPrefix();
  HistoryCursor cursor(store_, prefix);
  for (bool more = cursor.SeekToFirst(); more; more = cursor.Next()) {
    Orders& orders = orders_[SymbolId(KeyNumber32(cursor.key(), prefix.view().size()))];
    for (std::string_view rest = cursor.value(); rest.size() >= kDepartedOrderBytes;
         rest.remove_prefix(kDepartedOrderBytes)) {
      orders.emplace(KeyNumber64(rest, 0), KeyNumber64(rest, 8));
    }
  }
  return cursor.status();
}

void DepartedOrders::Add(SymbolId symbol, Orders orders, RowBatch& rows) {
  if (orders.empty()) {
    return;
  }
  Orders& all = orders_[symbol];
  orders.merge(all);
  all = std::move(orders);
  std::string value;
  for (const auto& [account, order_id] : all) {
    value += HistoryKey(HistoryTable::kOrders)
                 .Put64(account.value())
                 .Put64(order_id.value())
                 .view()
                 .substr(1);
  }
  rows.Put(DepartedPrefix().Put32(symbol.value()), value);
}

void DepartedOrders::OnImported(SymbolId symbol, AccountId account, OrderId order_id) {
  if (const auto departed = orders_.find(symbol); departed != orders_.end()) {
    departed->second.erase({account, order_id});
  }
}

Status DepartedOrders::ExpireLost(SymbolId symbol, const OpenOrderIndex& open, std::int64_t time_ns,
                                  RowBatch& rows) {
  const auto departed = orders_.find(symbol);
  if (departed == orders_.end()) {
    return Status::Ok();
  }
  std::map<std::string, std::string, std::less<>> values;  // by key
  for (const auto& [account, order_id] : departed->second) {
    if (!open.Contains(account, symbol, order_id)) {
      const HistoryKey key = HistoryKey::OfOrder(HistoryTable::kOrders, account, symbol, order_id);
      if (const auto found = store_.Get(key, values[std::string(key.view())]); !found) {
        return found.error();
      }
    }
  }
  for (std::size_t i = 0; i < rows.size() && !values.empty(); ++i) {
    if (const auto stored = values.find(rows[i].key); stored != values.end()) {
      stored->second = rows[i].value;
    }
  }
  for (auto& [key, value] : values) {
    if (StoredOrder order; DecodeOrder(value, order).ok() && order.is_open) {
      order.status = sbe::OrderStatus::EXPIRED;
      order.end_reason = sbe::EndReason::MIGRATION;
      order.leaves_quantity = 0;
      order.updated_ns = time_ns;
      order.is_open = false;
      EncodeOrder(order, value);
      rows.Put(HistoryKey::FromBytes(key), value);
    }
  }
  rows.Delete(DepartedPrefix().Put32(symbol.value()));
  orders_.erase(departed);
  return Status::Ok();
}

}  // namespace lockstep
