#include "history/store/open_order_index.h"

#include <algorithm>
#include <string_view>

#include "history/store/history_cursor.h"

namespace lockstep {

OpenKind OpenKindOf(const StoredOrder& order) {
  if (order.attributes.in_contract != 0) {
    return order.HasTrigger() ? OpenKind::kConditional : OpenKind::kContract;
  }
  return order.attributes.list_id != 0 ? OpenKind::kInList : OpenKind::kSpot;
}

Status OpenOrderIndex::Load(const HistoryStore& store) {
  constexpr std::size_t kKeyBytes = 1 + 8 + 4 + 8;
  HistoryCursor cursor(store, HistoryKey(HistoryTable::kOpenOrders));
  for (bool more = cursor.SeekToFirst(); more; more = cursor.Next()) {
    const std::string_view key = cursor.key();
    if (key.size() != kKeyBytes) {
      return {StatusCode::kCorruption, "history: an open order key has the wrong length"};
    }
    const std::size_t kind =
        cursor.value().empty() ? 0U : static_cast<std::uint8_t>(cursor.value().front());
    Add(AccountId(KeyNumber64(key, 1)), SymbolId(KeyNumber32(key, 9)),
        OrderId(KeyNumber64(key, 13)), kind < kKinds.size() ? kKinds[kind] : OpenKind::kUnknown);
  }
  return cursor.status();
}

bool OpenOrderIndex::Contains(AccountId account, SymbolId symbol, OrderId order_id) const {
  const auto own = by_account_.find(account.value());
  return own != by_account_.end() && std::ranges::any_of(own->second, [&](const auto& orders) {
           return orders.contains(OrderKey(symbol, order_id));
         });
}

void OpenOrderIndex::Add(AccountId account, SymbolId symbol, OrderId order_id, OpenKind kind) {
  if (!Contains(account, symbol, order_id)) {
    std::set<OrderKey>& orders = by_account_[account.value()][std::to_underlying(kind)];
    orders.emplace_hint(orders.end(), symbol, order_id);
    ++size_;
  }
}

void OpenOrderIndex::Remove(AccountId account, SymbolId symbol, OrderId order_id) {
  const auto own = by_account_.find(account.value());
  if (own == by_account_.end()) {
    return;
  }
  for (std::set<OrderKey>& orders : own->second) {
    size_ -= orders.erase({symbol, order_id});
  }
  if (std::ranges::all_of(own->second, std::ranges::empty)) {
    by_account_.erase(own);
  }
}

std::vector<std::pair<SymbolId, OrderId>> OpenOrderIndex::Of(AccountId account,
                                                             std::optional<SymbolId> symbol) const {
  return OfKinds(account, symbol, kKinds);
}

std::vector<std::pair<SymbolId, OrderId>> OpenOrderIndex::Candidates(const OpenQuery& query) const {
  const auto with = [&](auto... kinds) {
    return OfKinds(query.account, query.symbol, std::array{OpenKind::kUnknown, kinds...});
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

std::vector<OpenOrderIndex::OrderKey> OpenOrderIndex::OfKinds(
    AccountId account, std::optional<SymbolId> symbol, std::span<const OpenKind> kinds) const {
  const auto own = by_account_.find(account.value());
  if (own == by_account_.end()) {
    return {};
  }
  std::vector<OrderKey> found;
  for (const OpenKind kind : kinds) {
    const std::set<OrderKey>& orders = own->second[std::to_underlying(kind)];
    for (auto order = orders.lower_bound({symbol.value_or(SymbolId()), OrderId()});
         order != orders.end() && (!symbol || order->first == *symbol); ++order) {
      found.push_back(*order);
    }
  }
  std::ranges::sort(found);
  return found;
}

std::vector<std::pair<OrderId, AccountId>> OpenOrderIndex::Of(SymbolId symbol) const {
  std::vector<std::pair<OrderId, AccountId>> found;
  for (const auto& [account, kinds] : by_account_) {
    for (const std::set<OrderKey>& orders : kinds) {
      for (auto order = orders.lower_bound({symbol, OrderId(0)});
           order != orders.end() && order->first == symbol; ++order) {
        found.emplace_back(order->second, account);
      }
    }
  }
  std::ranges::sort(found);
  return found;
}

std::vector<std::pair<OrderId, AccountId>> OpenOrderIndex::Take(SymbolId symbol) {
  auto taken = Of(symbol);
  for (const auto& [order_id, account] : taken) {
    Remove(account, symbol, order_id);
  }
  return taken;
}

std::vector<std::pair<SymbolId, OrderId>> OpenOrderIndex::All() const {
  std::vector<OrderKey> all;
  all.reserve(size_);
  for (const auto& [account, kinds] : by_account_) {
    for (const std::set<OrderKey>& orders : kinds) {
      all.insert(all.end(), orders.begin(), orders.end());
    }
  }
  std::ranges::sort(all);
  return all;
}

}  // namespace lockstep
