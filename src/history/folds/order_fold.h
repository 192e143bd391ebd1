// Turns ExecutionReports into rows of orders, fills, changes, client ids and open orders.
//
// A report carries the order's full state, so the fold reads no earlier row, and many reports of
// one order become one row. Rows are complete only after Finish at the end of a log entry.
//
// An order is new if it was placed after the last Finish. Its id is then above all stored ids, so
// its rows can be appended (RowBatch::Append). An open order's own row is never appended, because
// retention could remove the row that replaces it before it removes the block's row.
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <unordered_map>
#include <vector>

#include "history/api/history.h"
#include "history/store/flat_index.h"
#include "history/store/open_order_index.h"
#include "history/store/row_batch.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "protocol/order_attributes.h"

namespace lockstep {

class OrderFold {
 public:
  explicit OrderFold(OpenOrderIndex& open) : open_(open) {}

  // `report` is an ExecutionReport of any type except STATUS, with `attributes`. Its fill, change and client id rows
  // are added to `rows` immediately, and so is a new order that closes. Returns whether the order is
  // new.
  bool Apply(std::span<const std::byte> report, const OrderAttributes& attributes, RowBatch& rows);
  // Adds the rows of all changed orders to `rows`, and updates the open orders.
  void Finish(RowBatch& rows);

  // The number of orders whose rows wait for Finish.
  [[nodiscard]] std::size_t changed() const { return index_.size(); }
  // Returns an account's share of them. Covers all symbols if `symbol` is empty.
  [[nodiscard]] std::vector<StoredOrder> ChangedOf(AccountId account,
                                                   std::optional<SymbolId> symbol);
  // Returns the account's share without the orders that an earlier call has returned as they are now.
  // The result is valid until the next report.
  [[nodiscard]] std::vector<const StoredOrder*> TakeUnseen(AccountId account);

 private:
  struct Changed {
    StoredOrder order;
    bool is_new = false;
    bool is_used = false;
    bool is_seen = false;  // by TakeUnseen
  };
  // Indexes of changed_, some of them outdated or repeated.
  struct OfAccount {
    std::vector<std::uint32_t> all;
    std::vector<std::uint32_t> unseen;
  };

  // Returns the index of the report's order in changed_, where it adds the order if necessary.
  std::uint32_t Find(sbe::ExecutionReport& report);
  [[nodiscard]] OfAccount& IndexesOf(AccountId account);
  [[nodiscard]] bool IsOf(AccountId account, std::uint32_t index) const {
    return changed_[index].is_used && changed_[index].order.account == account;
  }

  OpenOrderIndex& open_;
  FlatIndex index_;  // of changed_, by order id and symbol
  std::vector<Changed> changed_;
  std::vector<std::uint32_t> unused_;  // indexes of changed_
  // Indexes of changed_ that by_account_ lacks. Only a query sorts them.
  std::vector<std::uint32_t> unsorted_;
  std::unordered_map<std::uint64_t, OfAccount> by_account_;
  std::int64_t newest_ns_ = 0;  // time of the newest report
  // No stored report is later than this. Empty until the first report after startup.
  std::optional<std::int64_t> finished_ns_;
  std::string value_;  // reused buffer
};

}  // namespace lockstep
