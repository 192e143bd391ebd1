// Decides where RocksDB ends the data blocks of a file: between two series (keys.h) if it can.
//
// A seek visits every file of level 0, and most of them have no row near the key. If the file's
// index has the first key of each data block, and a data block holds only one series, the index
// alone shows that.
// Threads: any.
#pragma once

#include <rocksdb/flush_block_policy.h>
#include <rocksdb/slice.h>
#include <rocksdb/table.h>

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>

#include "history/blocks/row_block.h"
#include "history/store/keys.h"

namespace lockstep {

class SeriesFlushPolicy final : public rocksdb::FlushBlockPolicy {
 public:
  // Returns true if the row starts a new data block.
  bool Update(const rocksdb::Slice& key, const rocksdb::Slice& value) override {
    const std::string_view row = key.ToStringView();
    const std::string_view series =
        row.substr(0, SeriesBytes(static_cast<HistoryTable>(TableLetterOf(row))));
    const bool is_same = series == series_;
    if (!is_same) {
      series_ = series;
    }
    const bool is_full = bytes_ >= (is_same ? kMaxDataBlockBytes : kMinDataBlockBytes);
    bytes_ = (is_full ? 0 : bytes_) + key.size() + value.size();
    return is_full;
  }

 private:
  // Short series share a data block, which keeps the index below a tenth of the file.
  static constexpr std::size_t kMinDataBlockBytes = 1'024;
  static constexpr std::size_t kMaxDataBlockBytes = 8'192;

  std::string series_;
  std::size_t bytes_ = 0;
};

class SeriesFlushPolicyFactory final : public rocksdb::FlushBlockPolicyFactory {
 public:
  [[nodiscard]] const char* Name() const override { return "lockstep.SeriesFlushPolicy"; }
  // RocksDB owns the result.
  [[nodiscard]] rocksdb::FlushBlockPolicy* NewFlushBlockPolicy(
      const rocksdb::BlockBasedTableOptions& /*options*/,
      const rocksdb::BlockBuilder& /*builder*/) const override {
    return std::make_unique<SeriesFlushPolicy>().release();
  }
};

}  // namespace lockstep
