// Turns ExecutionReports into rows of orders, fills, changes, client ids and open orders.
//
// A report carries the order's full state, so the fold reads no earlier row. It only appends each
// state to a batch of its own. Finish sorts that batch, and keeps the last state of each order.
//
// An order is new if it was placed after the last Finish. Its id is then above all stored ids, so
// its rows can be appended (RowBatch::Append). An open order's own row is never appended, because
// retention could remove the row that replaces it before it removes the block's row.
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <unordered_map>
#include <vector>

#include "base/status.h"
#include "base/strong_id.h"
#include "history/api/history.h"
#include "history/folds/group_packer.h"
#include "history/store/open_order_index.h"
#include "history/store/row_batch.h"
#include "history/store/store.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "protocol/order_attributes.h"

namespace lockstep {

class OrderFold {
 public:
  explicit OrderFold(OpenOrderIndex& open) : open_(open) {}

  [[nodiscard]] Status Load(const HistoryStore& store) { return groups_.Load(store); }

  // `report` is an ExecutionReport of any type except STATUS, with `attributes`. Its fill, change and
  // client id rows are added to `rows` immediately. Returns whether the order is new.
  bool Apply(std::span<const std::byte> report, const OrderAttributes& attributes, RowBatch& rows);
  // Adds the rows of all changed orders to `rows`, and updates the open orders. Call this at the end
  // of a log entry. Returns how many closed orders it has packed into groups.
  std::size_t Finish(const std::function<bool(SymbolId)>& may_group, RowBatch& rows);
  // Turns the symbol's grouped open orders into single rows. Call Finish first.
  void Ungroup(SymbolId symbol, RowBatch& rows) { groups_.Dissolve(symbol, rows); }

  // The states that wait for Finish, oldest first. ChangeOf reads one of them.
  [[nodiscard]] const RowBatch& states() const { return states_; }
  [[nodiscard]] static ChangedOrder ChangeOf(const RowBatch::Row& state);

 private:
  [[nodiscard]] bool IsNew(sbe::ExecutionReport& report);

  OpenOrderIndex& open_;
  GroupPacker groups_;
  RowBatch states_;  // each value is an order's record, followed by a byte of flags
  // By symbol: the lowest id among the new orders.
  std::unordered_map<std::uint32_t, std::uint64_t> first_new_;
  std::int64_t newest_ns_ = 0;  // time of the newest report
  // No stored report is later than this. Empty until the first report after startup.
  std::optional<std::int64_t> finished_ns_;
  // Reused buffers:
  StoredOrder order_;
  std::string value_;
  std::vector<ChangedOrder> changes_;
};

}  // namespace lockstep
