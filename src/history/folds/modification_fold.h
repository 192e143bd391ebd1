// Turns the modifications of orders in perpetual contracts into rows.
//
// A REPLACED report has only the new price and quantity, so the fold remembers the old ones. An
// order that it does not know has had no report since startup, and its stored row is current.
// Memory: about 80 bytes for each open order in a contract.
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <unordered_map>

#include "base/status.h"
#include "base/strong_id.h"
#include "history/store/row_batch.h"
#include "history/store/store.h"
#include "lockstep_sbe/ExecutionReport.h"

namespace lockstep {

class ModificationFold {
 public:
  explicit ModificationFold(const HistoryStore& store) : store_(store) {}

  // Accepts an ExecutionReport of any symbol. Fails if the order's stored rows are unreadable.
  // Nothing has changed then, and the caller may retry the event.
  [[nodiscard]] Status OnReport(std::span<const std::byte> event, RowBatch& rows);

 private:
  struct Terms {
    std::int64_t price = 0;
    std::int64_t quantity = 0;
    std::optional<std::uint32_t> modifications;  // empty: the store has the count
  };
  using Orders = std::unordered_map<std::uint64_t, Terms>;  // by order id

  [[nodiscard]] Status PutModification(sbe::ExecutionReport& report, Orders& orders,
                                       RowBatch& rows);
  // Empty if history has a gap where the order was placed.
  [[nodiscard]] Result<std::optional<Terms>> ReadTerms(AccountId account, SymbolId symbol,
                                                       OrderId order_id) const;

  const HistoryStore& store_;
  std::unordered_map<std::uint32_t, Orders> open_;  // by symbol
  std::string value_;                               // reused buffer
};

}  // namespace lockstep
