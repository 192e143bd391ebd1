// Reads the orders that are in groups (order_group.h), in key order.
//
// Threads: one.
#pragma once

#include <rocksdb/db.h>

#include <cstddef>
#include <string_view>
#include <vector>

#include "base/status.h"
#include "history/blocks/bounded_iterator.h"
#include "history/blocks/row_block.h"
#include "history/blocks/row_source.h"
#include "history/store/order_group.h"
#include "history/store/segment_files.h"

namespace lockstep {

class GroupCursor final : public RowSource {
 public:
  // Requires a prefix of the order table that is no longer than a series.
  GroupCursor(rocksdb::DB& database, const SegmentFiles& segments, std::string_view prefix);

  bool Seek(std::string_view key) override;
  bool SeekBefore(std::string_view key) override;
  bool Next() override;
  bool Prev() override;
  [[nodiscard]] std::string_view key() const override { return rows_[index_].key; }
  [[nodiscard]] std::string_view value() const override { return rows_[index_].value; }
  [[nodiscard]] Status status() const override { return status_; }

 private:
  // Loads the last group that begins at or before the key, and moves to its first row from the key
  // on. Returns false if there is no such group.
  bool EnterGroupOf(std::string_view key);
  // Loads the group at which the iterator stands. Returns false if there is none.
  bool Load(bool is_forward);
  // These move to the nearest row of another group.
  bool EnterLaterGroup();
  bool EnterEarlierGroup();

  BoundedIterator blocks_;
  StoredGroup group_;
  bool is_after_group_ = false;  // where blocks_ stands; otherwise it is before the group
  std::vector<RowBlock::Row> rows_;
  std::size_t index_ = 0;
  Status status_;
};

}  // namespace lockstep
