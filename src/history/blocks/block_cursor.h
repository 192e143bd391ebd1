// Reads the packed rows with a given key prefix, in key order.
//
// Threads: one.
#pragma once

#include <rocksdb/db.h>

#include <cstddef>
#include <string>
#include <string_view>

#include "base/status.h"
#include "history/blocks/bounded_iterator.h"
#include "history/blocks/row_block.h"
#include "history/blocks/row_source.h"

namespace lockstep {

class BlockCursor final : public RowSource {
 public:
  // `series` is the start of `prefix` that all rows of a block share, at most the whole prefix.
  BlockCursor(rocksdb::DB& database, std::string_view prefix, std::string_view series);

  bool Seek(std::string_view key) override;
  bool SeekBefore(std::string_view key) override;
  bool Next() override;
  bool Prev() override;
  [[nodiscard]] std::string_view key() const override { return block_.rows()[index_].key; }
  [[nodiscard]] std::string_view value() const override { return block_.rows()[index_].value; }
  [[nodiscard]] Status status() const override {
    return unpack_status_.ok() ? blocks_.status() : unpack_status_;
  }

 private:
  // Unpacks the iterator's block. Returns false if there is none, or if it is unreadable.
  bool Unpack();
  bool EnterAtFirstRow();
  bool EnterAtLastRow();
  [[nodiscard]] bool IsInPrefix() const { return key().starts_with(prefix_); }

  const std::string prefix_;
  BoundedIterator blocks_;
  RowBlock block_;  // the iterator's block; empty if the iterator is at none
  std::size_t index_ = 0;
  Status unpack_status_;
};

}  // namespace lockstep
