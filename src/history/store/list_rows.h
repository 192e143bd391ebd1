// Reads order lists from the store. The rows are sorted by account and symbol, but clients identify
// a list without its symbol. Lookups therefore try every symbol on which the account has had a
// list.
//
// Threads: the same as HistoryStore.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "base/status.h"
#include "base/strong_id.h"
#include "history/api/history.h"
#include "history/store/store.h"

namespace lockstep {

[[nodiscard]] Result<std::optional<StoredOrderList>> ReadOrderList(const HistoryStore& store,
                                                                   AccountId account,
                                                                   SymbolId symbol,
                                                                   std::uint64_t list_id);
[[nodiscard]] Result<bool> HasOrderLists(const HistoryStore& store, AccountId account,
                                         SymbolId symbol);
[[nodiscard]] Result<std::optional<StoredOrderList>> FindOrderList(const HistoryStore& store,
                                                                   AccountId account,
                                                                   std::uint64_t list_id);
// Returns the newest order list with this client id.
[[nodiscard]] Result<std::optional<StoredOrderList>> FindOrderListByClientId(
    const HistoryStore& store, AccountId account, std::string_view client_id);
[[nodiscard]] Result<std::vector<StoredOrderList>> ReadOrderLists(const HistoryStore& store,
                                                                  AccountId account,
                                                                  const HistoryRange& range);

}  // namespace lockstep
