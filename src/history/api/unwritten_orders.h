// The orders of the batch that history has not written yet. A query that looks here first, and then
// in the store, needs no write.
//
// Threads: the history thread, between two log entries.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "history/api/history.h"

namespace lockstep {

class UnwrittenOrders {
 public:
  virtual ~UnwrittenOrders() = default;

  // Like HistoryStore::Get, for the row of an order or a client id.
  [[nodiscard]] virtual bool Get(std::string_view key, std::string& value) = 0;
  // The account's changed orders that are open, or that the store has as open.
  [[nodiscard]] virtual std::vector<StoredOrder> Changed(AccountId account,
                                                         std::optional<SymbolId> symbol) = 0;
};

}  // namespace lockstep
