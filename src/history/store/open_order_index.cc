#include "history/store/open_order_index.h"

#include <algorithm>
#include <string_view>

namespace lockstep {

Status OpenOrderIndex::Load(const HistoryStore& store) {
  constexpr std::size_t kKeyBytes = 1 + 8 + 4 + 8;
  HistoryCursor cursor(store, HistoryKey(HistoryTable::kOpenOrders));
  for (bool more = cursor.SeekToFirst(); more; more = cursor.Next()) {
    const std::string_view key = cursor.key();
    if (key.size() != kKeyBytes) {
      return {StatusCode::kCorruption, "history: an open order key has the wrong length"};
    }
    Add(AccountId(KeyNumber64(key, 1)), SymbolId(KeyNumber32(key, 9)),
        OrderId(KeyNumber64(key, 13)));
  }
  return cursor.status();
}

bool OpenOrderIndex::Contains(AccountId account, SymbolId symbol, OrderId order_id) const {
  const auto own = by_account_.find(account.value());
  return own != by_account_.end() && own->second.contains({symbol, order_id});
}

void OpenOrderIndex::Add(AccountId account, SymbolId symbol, OrderId order_id) {
  if (by_account_[account.value()].emplace(symbol, order_id).second) {
    ++size_;
  }
}

void OpenOrderIndex::Remove(AccountId account, SymbolId symbol, OrderId order_id) {
  const auto own = by_account_.find(account.value());
  if (own == by_account_.end()) {
    return;
  }
  size_ -= own->second.erase({symbol, order_id});
  if (own->second.empty()) {
    by_account_.erase(own);
  }
}

std::vector<std::pair<SymbolId, OrderId>> OpenOrderIndex::Of(AccountId account,
                                                             std::optional<SymbolId> symbol) const {
  const auto own = by_account_.find(account.value());
  if (own == by_account_.end()) {
    return {};
  }
  const std::set<OrderKey>& all = own->second;
  if (!symbol) {
    return {all.begin(), all.end()};
  }
  return {all.lower_bound({*symbol, OrderId()}),
          all.lower_bound({SymbolId(symbol->value() + 1), OrderId()})};
}

std::vector<std::pair<OrderId, AccountId>> OpenOrderIndex::Of(SymbolId symbol) const {
  std::vector<std::pair<OrderId, AccountId>> found;
  for (const auto& [account, orders] : by_account_) {
    for (auto order = orders.lower_bound({symbol, OrderId(0)});
         order != orders.end() && order->first == symbol; ++order) {
      found.emplace_back(order->second, account);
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
  for (const auto& [account, orders] : by_account_) {
    all.insert(all.end(), orders.begin(), orders.end());
  }
  std::ranges::sort(all);
  return all;
}

}  // namespace lockstep
