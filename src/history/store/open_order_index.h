// Each account's open orders: the ids in the store's open order table and in its groups' open
// blocks. It finds an account's open orders without scanning the closed ones.
//
// Memory: 16 bytes for each open order.
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string_view>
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

// Calls `visit` with the key and the block of each group's open orders, in key order.
[[nodiscard]] Status VisitOpenGroups(
    const HistoryStore& store,
    const std::function<Status(const HistoryKey& key, std::string_view block)>& visit);

// An order's state at the end of a batch.
struct ChangedOrder {
  OrderId id;
  std::string_view key;
  std::string_view record;
  OpenKind kind = OpenKind::kUnknown;
  bool is_open = false;
  bool is_new = false;      // it was placed in this batch
  bool was_open = false;    // set by OpenOrderIndex::Update
  bool is_grouped = false;  // set by GroupPacker::Pack
};

class OpenOrderIndex {
 public:
  [[nodiscard]] Status Load(const HistoryStore& store);

  [[nodiscard]] bool Contains(AccountId account, SymbolId symbol, OrderId order_id) const;
  // Requires changes of one account and symbol, sorted by id.
  // Cost: linear in their open orders from the first changed one on.
  void Update(AccountId account, SymbolId symbol, std::span<ChangedOrder> changes);
  // Both are idempotent.
  void Add(AccountId account, SymbolId symbol, OrderId order_id);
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
  struct Entry {
    OrderId id;
    OpenKind kind = OpenKind::kUnknown;
  };
  using Entries = std::vector<Entry>;  // sorted by id, and never empty

  // `kinds` has one bit for each OpenKind.
  [[nodiscard]] std::vector<OrderKey> OfKinds(AccountId account, std::optional<SymbolId> symbol,
                                              unsigned kinds) const;
  void Erase(AccountId account, SymbolId symbol);

  std::unordered_map<std::uint64_t, std::map<SymbolId, Entries>> by_account_;
  Entries spare_;  // reused buffer
  std::size_t size_ = 0;
};

}  // namespace lockstep
