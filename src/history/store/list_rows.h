// Reads lists of orders from the store. Their rows are sorted by account, then by symbol, but clients name
// a list without its symbol. So each function looks at all symbols on which the account has had one.
//
// Threads: those of the store.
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

[[nodiscard]] Result<bool> HasOrderLists(const HistoryStore& store, AccountId account,
                                         SymbolId symbol);
[[nodiscard]] Result<std::optional<StoredOrderList>> FindOrderList(const HistoryStore& store,
                                                                   AccountId account,
                                                                   std::uint64_t list_id);
// The newest one.
[[nodiscard]] Result<std::optional<StoredOrderList>> FindOrderListByClientId(
    const HistoryStore& store, AccountId account, std::string_view client_id);
[[nodiscard]] Result<std::vector<StoredOrderList>> ReadOrderLists(const HistoryStore& store,
                                                                  AccountId account,
                                                                  const HistoryRange& range);

}  // namespace lockstep
