#include "history/blocks/block_cursor.h"

#include <utility>

namespace lockstep {

// A block that holds rows with the prefix may have a later key, but it is in the same series.
BlockCursor::BlockCursor(rocksdb::DB& database, std::string_view prefix, std::string_view series)
    : prefix_(prefix), blocks_(database, BlockKeyOf(prefix), KeyAfterPrefix(BlockKeyOf(series))) {}

bool BlockCursor::Unpack() {
  if (!blocks_->Valid()) {
    block_.Clear();
    return false;
  }
  Status status = block_.Unpack(blocks_->value().ToStringView());
  if (!status.ok()) {
    unpack_status_ = std::move(status);
    return false;
  }
  return true;
}

bool BlockCursor::EnterAtFirstRow() {
  index_ = 0;
  return Unpack() && IsInPrefix();
}

bool BlockCursor::EnterAtLastRow() {
  if (!Unpack()) {
    return false;
  }
  index_ = block_.rows().size() - 1;
  return IsInPrefix();
}

bool BlockCursor::Seek(std::string_view key) {
  if (!block_.Covers(key)) {
    blocks_->Seek(BlockKeyOf(key));
    if (!Unpack()) {
      return false;
    }
  }
  index_ = block_.LowerBound(key);
  if (index_ < block_.rows().size()) {
    return IsInPrefix();
  }
  // Retention has removed the block's last rows.
  blocks_->Next();
  return EnterAtFirstRow();
}

bool BlockCursor::SeekBefore(std::string_view key) {
  if (!block_.Covers(key)) {
    const std::string block_key = BlockKeyOf(key);
    const bool is_inside = block_key < blocks_.end();
    if (is_inside) {
      blocks_->Seek(block_key);
    }
    if (!is_inside || (!blocks_->Valid() && blocks_->status().ok())) {
      blocks_->SeekToLast();
    }
    if (!Unpack()) {
      return false;
    }
  }
  index_ = block_.LowerBound(key);
  return Prev();
}

bool BlockCursor::Next() {
  if (++index_ < block_.rows().size()) {
    return IsInPrefix();
  }
  blocks_->Next();
  return EnterAtFirstRow();
}

bool BlockCursor::Prev() {
  if (index_ != 0) {
    --index_;
    return IsInPrefix();
  }
  blocks_->Prev();
  return EnterAtLastRow();
}

}  // namespace lockstep
