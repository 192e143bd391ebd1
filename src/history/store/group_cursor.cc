#include "history/store/group_cursor.h"

#include <algorithm>
#include <string>

#include "base/assert.h"
#include "history/store/keys.h"

namespace lockstep {

GroupCursor::GroupCursor(rocksdb::DB& database, const SegmentFiles& segments,
                         std::string_view prefix)
    : blocks_(database, std::string(KeyIn(HistoryTable::kOrderGroups, prefix).view()),
              KeyAfterPrefix(KeyIn(HistoryTable::kOrderGroups, prefix).view())),
      group_(segments) {
  LOCKSTEP_ASSERT(prefix.size() <= kOrderIdOffset);
}

bool GroupCursor::Load(bool is_forward) {
  is_after_group_ = is_forward;
  status_ = group_.Collect(blocks_, is_forward);
  status_ = status_.ok() ? group_.ReadAll(rows_) : status_;
  if (!status_.ok()) {
    rows_.clear();
  }
  return status_.ok() && !group_.key().empty();
}

bool GroupCursor::EnterGroupOf(std::string_view key) {
  if (rows_.empty() || key < rows_.front().key || key > rows_.back().key) {
    if (static_cast<HistoryTable>(key.front()) != HistoryTable::kOrders) {
      blocks_->SeekToLast();  // the key follows the whole table
    } else if (key.size() < kOrderKeyBytes) {
      blocks_.SeekBefore(KeyIn(HistoryTable::kOrderGroups, key).view());
    } else {
      blocks_.SeekBefore(KeyAfterGroup(key));
    }
    if (!Load(false)) {
      return false;
    }
  }
  index_ = static_cast<std::size_t>(std::ranges::lower_bound(rows_, key, {}, &RowBlock::Row::key) -
                                    rows_.begin());
  return true;
}

bool GroupCursor::EnterLaterGroup() {
  if (group_.key().empty()) {
    blocks_->SeekToFirst();
  } else if (!is_after_group_) {
    blocks_->Seek(KeyAfterGroup(group_.key()));
  }
  while (Load(true) && rows_.empty()) {
  }
  index_ = 0;
  return !rows_.empty();
}

bool GroupCursor::EnterEarlierGroup() {
  if (is_after_group_) {
    blocks_.SeekBefore(group_.key());
  }
  while (Load(false) && rows_.empty()) {
  }
  index_ = rows_.size() - 1;
  return !rows_.empty();
}

bool GroupCursor::Seek(std::string_view key) {
  return (EnterGroupOf(key) && index_ < rows_.size()) || (status_.ok() && EnterLaterGroup());
}

bool GroupCursor::SeekBefore(std::string_view key) { return EnterGroupOf(key) && Prev(); }

bool GroupCursor::Next() { return ++index_ < rows_.size() || EnterLaterGroup(); }

bool GroupCursor::Prev() { return index_-- != 0 || EnterEarlierGroup(); }

}  // namespace lockstep
