// Puts new orders into groups (history/store/order_group.h), and follows them until they close. An
// order that outlives its batch then costs no row of its own.
//
// Orders stay single rows if their account places few of them, because a group would save nothing. The
// open orders of a group that has changed in many writes become single rows, so that a long-lived order
// is not rewritten for ever.
// Memory: each open order's packed record, about 70 bytes.
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/status.h"
#include "base/strong_id.h"
#include "history/blocks/row_block.h"
#include "history/store/open_order_index.h"
#include "history/store/row_batch.h"
#include "history/store/store.h"

namespace lockstep {

// Adds the single rows of an order that no group has taken.
void PutUngrouped(const ChangedOrder& order, RowBatch& rows);

class GroupPacker {
 public:
  using Series = std::pair<SymbolId, AccountId>;

  // Reads the groups that have open orders.
  [[nodiscard]] Status Load(const HistoryStore& store);

  // Adds the blocks for these changes to `rows`, and marks the changes that they hold. Requires the
  // changes of one series, sorted by id. Returns how many closed orders it has packed.
  std::size_t Pack(const Series& series, std::span<ChangedOrder> changes, bool may_begin_groups,
                   RowBatch& rows);
  // Turns the symbol's open orders into single rows.
  void Dissolve(SymbolId symbol, RowBatch& rows);

 private:
  struct Group {
    OrderId first;
    std::uint8_t room = 0;    // how many more orders fit
    std::uint8_t writes = 0;  // how many writes have changed the group
    std::string open;         // the block of open orders; empty: the group has ended
  };

  // Applies the changes that belong to the group. Returns the number of changes before the first new
  // order that has no room.
  std::size_t Rewrite(const Series& series, Group& group, std::span<ChangedOrder> changes,
                      RowBatch& rows);
  void WriteBlocks(const Series& series, Group& group, OrderId first_closed, RowBatch& rows);
  void Dissolve(const Series& series, Group& group, RowBatch& rows);
  [[nodiscard]] std::span<const RowBlock::Row> OpenOrdersOf(const Group& group);

  std::map<Series, std::vector<Group>> groups_;  // no vector is empty; each is sorted
  RowBlock unpacked_;
  BlockBuilder open_;
  BlockBuilder closed_;
};

}  // namespace lockstep
