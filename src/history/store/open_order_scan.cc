#include "history/store/open_order_scan.h"

#include <algorithm>
#include <set>
#include <string>

#include "history/blocks/bounded_iterator.h"
#include "history/records/history_records.h"
#include "history/store/keys.h"

namespace lockstep {

OpenOrderScan::OpenOrderScan(const HistoryStore& store, const OpenOrderIndex& open,
                             const OpenQuery& query)
    : store_(store), query_(query), snapshot_(store.TakeSnapshot()), ids_(open.Candidates(query)) {
  if (store.unwritten() != nullptr) {
    CopyUnwritten(*store.unwritten());
  }
}

void OpenOrderScan::CopyUnwritten(UnwrittenRows& unwritten) {
  const std::vector<StoredOrder> changed = unwritten.Changed(query_.account, query_.symbol);
  std::set<std::pair<SymbolId, OrderId>> changed_ids;
  for (const StoredOrder& order : changed) {
    changed_ids.emplace(order.symbol, order.order_id);
  }
  std::erase_if(ids_, [&](const auto& id) { return changed_ids.contains(id); });
  for (const StoredOrder& order : changed) {
    if (order.is_open) {
      const HistoryKey key =
          HistoryKey::OfOrder(HistoryTable::kOrders, order.account, order.symbol, order.order_id);
      EncodeOrder(order, unwritten_[std::string(key.view())]);
      ids_.emplace_back(order.symbol, order.order_id);
    }
  }
  std::ranges::sort(ids_);
  if (query_.selection == OpenSelection::kLists) {
    const HistoryKey lists = HistoryKey(HistoryTable::kOrderLists).Put64(query_.account.value());
    const UnwrittenRows::Rows& rows = unwritten.Covering(lists);
    unwritten_.insert(rows.lower_bound(lists.view()),
                      rows.lower_bound(KeyAfterPrefix(lists.view())));
  }
}

Result<bool> OpenOrderScan::Get(const HistoryKey& key, std::string& value) const {
  const auto row = unwritten_.find(key.view());
  if (row == unwritten_.end()) {
    return store_.Get(key, value, snapshot_.get());
  }
  value = row->second;
  return true;
}

OpenPiece OpenOrderScan::Next() {
  OpenPiece piece;
  piece.status = ReadOrders(piece);
  if (piece.status.ok() && next_ == ids_.size()) {
    piece.status = ReadLists(piece);
  }
  piece.max_remaining = piece.status.ok() ? ids_.size() - next_ + unread_lists_.size() : 0;
  return piece;
}

Status OpenOrderScan::ReadOrders(OpenPiece& piece) {
  std::string value;
  for (const std::size_t end = std::min(ids_.size(), next_ + kRowsPerPiece); next_ < end; ++next_) {
    StoredOrder order;
    order.account = query_.account;
    order.symbol = ids_[next_].first;
    order.order_id = ids_[next_].second;
    LOCKSTEP_ASSIGN_OR_RETURN(
        const auto found,
        Get(HistoryKey::OfOrder(HistoryTable::kOrders, order.account, order.symbol, order.order_id),
            value));
    if (!found) {
      continue;
    }
    LOCKSTEP_RETURN_IF_ERROR(DecodeOrder(value, order));
    if (!query_.Selects(order)) {
      continue;
    }
    if (query_.selection == OpenSelection::kLists) {
      unread_lists_.emplace(order.attributes.list_id, order.symbol);
    } else {
      piece.orders.push_back(std::move(order));
    }
  }
  return Status::Ok();
}

Status OpenOrderScan::ReadLists(OpenPiece& piece) {
  std::string value;
  for (std::size_t rows = 0; rows < kRowsPerPiece && !unread_lists_.empty(); ++rows) {
    const auto first = unread_lists_.extract(unread_lists_.begin());
    StoredOrderList list;
    list.account = query_.account;
    list.symbol = first.mapped();
    list.list_id = first.key();
    LOCKSTEP_ASSIGN_OR_RETURN(const auto found, Get(HistoryKey::Prefix(HistoryTable::kOrderLists,
                                                                       list.account, list.symbol)
                                                        .Put64(list.list_id),
                                                    value));
    if (found) {
      LOCKSTEP_RETURN_IF_ERROR(DecodeOrderList(value, list));
      piece.lists.push_back(std::move(list));
    }
  }
  return Status::Ok();
}

}  // namespace lockstep
