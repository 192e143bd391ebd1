// Each account's open orders: an in-memory copy of the store's open order table. It finds an
// account's open orders without scanning the closed ones.
//
// Memory: about 64 bytes for each open order.
// Threads: one.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <unordered_map>
#include <utility>
#include <vector>

#include "base/status.h"
#include "base/strong_id.h"
#include "history/api/history.h"
#include "history/store/store.h"

namespace lockstep {

// The value of a row in the open order table. It lets a query pass over the orders of other kinds.
// Migrated orders and those of earlier releases are kUnknown, and every query reads them.
enum class OpenKind : std::uint8_t { kUnknown, kSpot, kInList, kContract, kConditional };

[[nodiscard]] OpenKind OpenKindOf(const StoredOrder& order);

class OpenOrderIndex {
 public:
  // Reads the store's table.
  [[nodiscard]] Status Load(const HistoryStore& store);

  [[nodiscard]] bool Contains(AccountId account, SymbolId symbol, OrderId order_id) const;
  // Both are idempotent.
  void Add(AccountId account, SymbolId symbol, OrderId order_id,
           OpenKind kind = OpenKind::kUnknown);
  void Remove(AccountId account, SymbolId symbol, OrderId order_id);

  // Sorted by symbol and order id. Covers all symbols if `symbol` is empty.
  [[nodiscard]] std::vector<std::pair<SymbolId, OrderId>> Of(AccountId account,
                                                             std::optional<SymbolId> symbol) const;
  // The same, but only the orders that the query may select.
  [[nodiscard]] std::vector<std::pair<SymbolId, OrderId>> Candidates(const OpenQuery& query) const;
  // The symbol's open orders across all accounts, sorted by id.
  [[nodiscard]] std::vector<std::pair<OrderId, AccountId>> Of(SymbolId symbol) const;
  // Removes the open orders of a symbol and returns them.
  [[nodiscard]] std::vector<std::pair<OrderId, AccountId>> Take(SymbolId symbol);
  // The open orders of all accounts, sorted.
  [[nodiscard]] std::vector<std::pair<SymbolId, OrderId>> All() const;
  [[nodiscard]] std::size_t size() const { return size_; }

 private:
  using OrderKey = std::pair<SymbolId, OrderId>;
  static constexpr std::array kKinds = {OpenKind::kUnknown, OpenKind::kSpot, OpenKind::kInList,
                                        OpenKind::kContract, OpenKind::kConditional};

  [[nodiscard]] std::vector<OrderKey> OfKinds(AccountId account, std::optional<SymbolId> symbol,
                                              std::span<const OpenKind> kinds) const;

  std::unordered_map<std::uint64_t, std::array<std::set<OrderKey>, kKinds.size()>> by_account_;
  std::size_t size_ = 0;
};

}  // namespace lockstep
