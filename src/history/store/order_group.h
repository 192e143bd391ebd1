// A group: up to 64 orders that one account placed on one symbol, one after the other. The group keeps
// its open orders in one block, which each write replaces. The orders that have closed since the
// previous write form a further block, which never changes. Each order is in exactly one of them.
//
// Shape: the open block's key has the id of the group's first order. A closed block's key continues
// with the id of its own first order. Groups never overlap, so only the last group that begins at or
// before an order's id can hold the order.
// Threads: one for each object.
#pragma once

#include <cstddef>
#include <deque>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"
#include "history/blocks/bounded_iterator.h"
#include "history/blocks/row_block.h"
#include "history/store/keys.h"
#include "history/store/segment_files.h"

namespace lockstep {

inline constexpr std::size_t kOrderIdOffset = SeriesBytes(HistoryTable::kOrders);
inline constexpr std::size_t kOrderKeyBytes = kOrderIdOffset + 8;

// Replaces the table's letter in a key or a key prefix.
[[nodiscard]] inline HistoryKey KeyIn(HistoryTable table, std::string_view key) {
  return HistoryKey(table).PutText(key.substr(1));
}

[[nodiscard]] constexpr bool IsClosedBlockKey(std::string_view key) {
  return static_cast<HistoryTable>(key.front()) == HistoryTable::kOrderGroups &&
         key.size() > kOrderKeyBytes;
}

// A key after the blocks of the group that may hold the order, and before those of later groups.
[[nodiscard]] std::string KeyAfterGroup(std::string_view order_key);

// The blocks of one group. It reads and unpacks them only when they are needed.
class StoredGroup {
 public:
  explicit StoredGroup(const SegmentFiles& segments) : segments_(segments) {}

  // Takes the group at whose first or last block the iterator stands, and moves the iterator past it.
  // The group is empty if the iterator is at no row.
  [[nodiscard]] Status Collect(const BoundedIterator& blocks, bool is_forward);
  void Clear();
  // The key of the open block. Empty if there is no group.
  [[nodiscard]] const std::string& key() const { return key_; }

  // Returns the order's record, which is valid until the next Collect.
  [[nodiscard]] Result<std::optional<std::string_view>> Find(std::string_view order_key);
  // Fills `rows` with all orders that have not expired, sorted. Valid until the next Collect.
  [[nodiscard]] Status ReadAll(std::vector<RowBlock::Row>& rows);

 private:
  struct Part {
    std::string first_id;  // as in the key; empty for the open block
    std::string value;
    RowBlock block;
    bool is_unpacked = false;
  };

  [[nodiscard]] Status Unpack(Part& part);

  const SegmentFiles& segments_;
  std::string key_;
  std::deque<Part> parts_;  // the first size_ are in use
  std::size_t size_ = 0;
  std::string read_;  // a block from a segment
};

}  // namespace lockstep
