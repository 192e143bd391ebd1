#include "history/store/open_order_index.h"

#include <algorithm>
#include <string>
#include <string_view>

#include "history/blocks/row_block.h"
#include "history/records/history_records.h"
#include "history/store/history_cursor.h"
#include "history/store/order_group.h"

namespace lockstep {

OpenKind OpenKindOf(const StoredOrder& order) {
  if (order.attributes.in_contract != 0) {
    return order.HasTrigger() ? OpenKind::kConditional : OpenKind::kContract;
  }
  return order.attributes.list_id != 0 ? OpenKind::kInList : OpenKind::kSpot;
}

Status VisitOpenGroups(
    const HistoryStore& store,
    const std::function<Status(const HistoryKey& key, std::string_view block)>& visit) {
  std::string block;
  HistoryCursor cursor(store, HistoryKey(HistoryTable::kOpenGroups));
  for (bool more = cursor.SeekToFirst(); more; more = cursor.Next()) {
    const HistoryKey key = KeyIn(HistoryTable::kOrderGroups, cursor.key());
    LOCKSTEP_ASSIGN_OR_RETURN(const bool found, store.Get(key, block));
    if (!found) {
      return {StatusCode::kCorruption, "history: the open orders of a group are missing"};
    }
    LOCKSTEP_RETURN_IF_ERROR(visit(key, block));
  }
  return cursor.status();
}

Status OpenOrderIndex::Load(const HistoryStore& store) {
  const auto add = [this](std::string_view key, OpenKind kind) {
    if (key.size() != kOrderKeyBytes) {
      return Status(StatusCode::kCorruption, "history: an open order key has the wrong length");
    }
    by_account_[KeyNumber64(key, 1)][SymbolId(KeyNumber32(key, 9))].push_back(
        {OrderId(KeyNumber64(key, kOrderIdOffset)), kind});
    ++size_;
    return Status::Ok();
  };
  HistoryCursor cursor(store, HistoryKey(HistoryTable::kOpenOrders));
  for (bool more = cursor.SeekToFirst(); more; more = cursor.Next()) {
    const auto kind = static_cast<OpenKind>(cursor.value().empty() ? 0 : cursor.value().front());
    LOCKSTEP_RETURN_IF_ERROR(
        add(cursor.key(), kind <= OpenKind::kConditional ? kind : OpenKind::kUnknown));
  }
  LOCKSTEP_RETURN_IF_ERROR(cursor.status());
  RowBlock block;
  StoredOrder order;
  LOCKSTEP_RETURN_IF_ERROR(
      VisitOpenGroups(store, [&](const HistoryKey& /*key*/, std::string_view packed) -> Status {
        LOCKSTEP_RETURN_IF_ERROR(block.Unpack(packed));
        for (const RowBlock::Row& row : block.rows()) {
          LOCKSTEP_RETURN_IF_ERROR(DecodeOrder(row.value, order));
          LOCKSTEP_RETURN_IF_ERROR(add(row.key, OpenKindOf(order)));
        }
        return Status::Ok();
      }));
  for (auto& [account, symbols] : by_account_) {
    for (auto& [symbol, orders] : symbols) {
      std::ranges::sort(orders, {}, &Entry::id);
    }
  }
  return Status::Ok();
}

bool OpenOrderIndex::Contains(AccountId account, SymbolId symbol, OrderId order_id) const {
  const auto own = by_account_.find(account.value());
  return own != by_account_.end() && own->second.contains(symbol) &&
         std::ranges::binary_search(own->second.at(symbol), order_id, {}, &Entry::id);
}

void OpenOrderIndex::Update(AccountId account, SymbolId symbol, std::span<ChangedOrder> changes) {
  Entries& orders = by_account_[account.value()][symbol];
  size_ -= orders.size();
  const auto first = std::ranges::lower_bound(orders, changes.front().id, {}, &Entry::id);
  spare_.assign(first, orders.end());
  orders.erase(first, orders.end());
  auto old = spare_.begin();
  for (ChangedOrder& change : changes) {
    for (; old != spare_.end() && old->id < change.id; ++old) {
      orders.push_back(*old);
    }
    change.was_open = old != spare_.end() && old->id == change.id;
    const Entry entry = change.was_open ? *old++ : Entry{change.id, change.kind};
    if (change.is_open) {
      orders.push_back(entry);
    }
  }
  orders.insert(orders.end(), old, spare_.end());
  size_ += orders.size();
  if (orders.empty()) {
    Erase(account, symbol);
  }
}

void OpenOrderIndex::Erase(AccountId account, SymbolId symbol) {
  const auto own = by_account_.find(account.value());
  if (own != by_account_.end() && own->second.erase(symbol) != 0 && own->second.empty()) {
    by_account_.erase(own);
  }
}

void OpenOrderIndex::Add(AccountId account, SymbolId symbol, OrderId order_id) {
  ChangedOrder change{.id = order_id, .key = {}, .record = {}, .is_open = true};
  Update(account, symbol, {&change, 1});
}

void OpenOrderIndex::Remove(AccountId account, SymbolId symbol, OrderId order_id) {
  ChangedOrder change{.id = order_id, .key = {}, .record = {}};
  Update(account, symbol, {&change, 1});
}

std::vector<std::pair<SymbolId, OrderId>> OpenOrderIndex::Of(AccountId account,
                                                             std::optional<SymbolId> symbol) const {
  return OfKinds(account, symbol, ~0U);
}

std::vector<std::pair<SymbolId, OrderId>> OpenOrderIndex::Candidates(const OpenQuery& query) const {
  const auto with = [&](auto... kinds) {
    constexpr unsigned kUnknown = 1U << std::to_underlying(OpenKind::kUnknown);
    return OfKinds(query.account, query.symbol,
                   (kUnknown | ... | (1U << std::to_underlying(kinds))));
  };
  switch (query.selection) {
    case OpenSelection::kSpot:
      return with(OpenKind::kInList, OpenKind::kSpot);
    case OpenSelection::kLists:
      return with(OpenKind::kInList);
    case OpenSelection::kContract:
      return with(OpenKind::kContract);
    case OpenSelection::kConditional:
      return with(OpenKind::kConditional);
  }
  return {};
}

std::vector<OpenOrderIndex::OrderKey> OpenOrderIndex::OfKinds(AccountId account,
                                                              std::optional<SymbolId> symbol,
                                                              unsigned kinds) const {
  const auto own = by_account_.find(account.value());
  if (own == by_account_.end()) {
    return {};
  }
  std::vector<OrderKey> found;
  for (auto orders = own->second.lower_bound(symbol.value_or(SymbolId()));
       orders != own->second.end() && (!symbol || orders->first == *symbol); ++orders) {
    for (const auto& [id, kind] : orders->second) {
      if ((kinds >> std::to_underlying(kind) & 1U) != 0) {
        found.emplace_back(orders->first, id);
      }
    }
  }
  return found;
}

std::vector<std::pair<OrderId, AccountId>> OpenOrderIndex::Of(SymbolId symbol) const {
  std::vector<std::pair<OrderId, AccountId>> found;
  for (const auto& [account, symbols] : by_account_) {
    if (const auto orders = symbols.find(symbol); orders != symbols.end()) {
      for (const Entry& order : orders->second) {
        found.emplace_back(order.id, account);
      }
    }
  }
  std::ranges::sort(found);
  return found;
}

std::vector<std::pair<OrderId, AccountId>> OpenOrderIndex::Take(SymbolId symbol) {
  auto taken = Of(symbol);
  for (const auto& [order_id, account] : taken) {
    Erase(account, symbol);
  }
  size_ -= taken.size();
  return taken;
}

std::vector<std::pair<SymbolId, OrderId>> OpenOrderIndex::All() const {
  std::vector<OrderKey> all;
  all.reserve(size_);
  for (const auto& [account, symbols] : by_account_) {
    for (const auto& [symbol, orders] : symbols) {
      for (const Entry& order : orders) {
        all.emplace_back(symbol, order.id);
      }
    }
  }
  std::ranges::sort(all);
  return all;
}

}  // namespace lockstep
