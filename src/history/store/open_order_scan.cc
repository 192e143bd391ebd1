#include "history/store/open_order_scan.h"

#include <algorithm>
#include <string>

#include "history/records/history_records.h"
#include "history/store/keys.h"
#include "history/store/list_rows.h"

namespace lockstep {

OpenOrderScan::OpenOrderScan(const HistoryStore& store, const OpenOrderIndex& open,
                             const OpenQuery& query, UnwrittenOrders* unwritten)
    : store_(store), query_(query), snapshot_(store.TakeSnapshot()), ids_(open.Candidates(query)) {
  if (unwritten == nullptr) {
    return;
  }
  for (const StoredOrder& order : unwritten->Changed(query.account, query.symbol)) {
    std::string& row = unwritten_rows_[{order.symbol, order.order_id}];
    if (order.is_open) {
      EncodeOrder(order, row);
    }
  }
  std::erase_if(ids_, [this](const auto& id) { return unwritten_rows_.contains(id); });
  for (const auto& [id, row] : unwritten_rows_) {
    if (!row.empty()) {
      ids_.push_back(id);
    }
  }
  std::ranges::sort(ids_);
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
    const auto unwritten = unwritten_rows_.extract(ids_[next_]);
    LOCKSTEP_ASSIGN_OR_RETURN(
        const auto found, unwritten
                              ? true
                              : store_.Get(HistoryKey::OfOrder(HistoryTable::kOrders, order.account,
                                                               order.symbol, order.order_id),
                                           value, snapshot_.get()));
    if (!found) {
      continue;
    }
    LOCKSTEP_RETURN_IF_ERROR(DecodeOrder(unwritten ? unwritten.mapped() : value, order));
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
  for (std::size_t rows = 0; rows < kRowsPerPiece && !unread_lists_.empty(); ++rows) {
    const auto first = unread_lists_.extract(unread_lists_.begin());
    LOCKSTEP_ASSIGN_OR_RETURN(auto found, ReadOrderList(store_, query_.account, first.mapped(),
                                                        first.key(), snapshot_.get()));
    if (auto& list = found) {
      piece.lists.push_back(std::move(*list));
    }
  }
  return Status::Ok();
}

}  // namespace lockstep
