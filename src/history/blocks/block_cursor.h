// Reads the packed rows with a given key prefix, in key order. HistoryCursor merges them with the
// single rows.
//
// Threads: one.
#pragma once

#include <rocksdb/db.h>
#include <rocksdb/status.h>

#include <cstddef>
#include <string>
#include <string_view>

#include "base/status.h"
#include "history/blocks/bounded_iterator.h"
#include "history/blocks/row_block.h"

namespace lockstep {

class BlockCursor {
 public:
  // `series` is the start of `prefix` that all rows of a block share, at most the whole prefix.
  BlockCursor(rocksdb::DB& database, std::string_view prefix, std::string_view series);

  // Like the methods of HistoryCursor. Next and Prev require a current row.
  bool Seek(std::string_view key);
  bool SeekForPrev(std::string_view key);
  bool SeekToLast() { return SeekBelow(end_); }
  bool Next();
  bool Prev();

  [[nodiscard]] const RowBlock::Row& row() const { return block_.rows()[index_]; }
  // The two reasons why a move may fail before the end of the rows.
  [[nodiscard]] rocksdb::Status read_status() const { return blocks_->status(); }
  [[nodiscard]] const Status& unpack_status() const { return unpack_status_; }

 private:
  bool SeekBelow(std::string_view bound);
  // Unpacks the iterator's block. Returns false if there is none, or if it is unreadable.
  bool Unpack();
  bool EnterAtFirstRow();
  bool EnterAtLastRow();
  [[nodiscard]] bool IsInPrefix() const { return row().key.starts_with(prefix_); }

  const std::string prefix_;
  const std::string end_;  // the first key after the prefix
  BoundedIterator blocks_;
  RowBlock block_;  // the iterator's block; empty if the iterator is at none
  std::size_t index_ = 0;
  Status unpack_status_;
};

}  // namespace lockstep
