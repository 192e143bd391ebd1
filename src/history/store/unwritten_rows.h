// The rows of the batch that history has not written yet. After HistoryStore::Show, reads return
// the same results as they would after the write.
//
// Deletions are left out, because no query reads a table whose rows are deleted.
// Threads: the history thread, between two log entries.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "history/api/history.h"
#include "history/store/keys.h"

namespace lockstep {

class UnwrittenRows {
 public:
  using Rows = std::map<std::string, std::string, std::less<>>;

  virtual ~UnwrittenRows() = default;

  // The result has all rows with this key prefix, and may have others. Until the next log entry,
  // later calls only add rows with other prefixes.
  [[nodiscard]] virtual const Rows& Covering(const HistoryKey& prefix) = 0;
  // The account's changed orders that are open, or that the store has as open.
  [[nodiscard]] virtual std::vector<StoredOrder> Changed(AccountId account,
                                                         std::optional<SymbolId> symbol) = 0;
};

}  // namespace lockstep
