// A RocksDB iterator together with its bounds, which RocksDB does not copy.
//
// Threads: one.
#pragma once

#include <rocksdb/db.h>
#include <rocksdb/iterator.h>
#include <rocksdb/options.h>
#include <rocksdb/slice.h>

#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "base/status.h"
#include "history/blocks/rocksdb_status.h"

namespace lockstep {

// The first key after all keys with the prefix.
[[nodiscard]] inline std::string KeyAfterPrefix(std::string_view prefix) {
  // A prefix starts with a letter, so there is always a byte that can be incremented.
  std::string end(prefix.substr(0, prefix.find_last_not_of('\xff') + 1));
  end.back() = static_cast<char>(end.back() + 1);
  return end;
}

class BoundedIterator {
 public:
  // Covers the keys from `begin` on that are below `end`.
  BoundedIterator(rocksdb::DB& database, std::string begin, std::string end,
                  const rocksdb::Snapshot* snapshot = nullptr)
      : begin_(std::move(begin)), end_(std::move(end)) {
    rocksdb::ReadOptions options;
    options.snapshot = snapshot;
    options.iterate_lower_bound = &begin_slice_;
    options.iterate_upper_bound = &end_slice_;
    iterator_.reset(database.NewIterator(options));
  }
  BoundedIterator(const BoundedIterator&) = delete;
  BoundedIterator& operator=(const BoundedIterator&) = delete;

  rocksdb::Iterator* operator->() const { return iterator_.get(); }
  [[nodiscard]] std::string_view end() const { return end_; }
  [[nodiscard]] Status status() const { return FromRocksDb(iterator_->status()); }

  // Moves to the last row before `key`.
  void SeekBefore(std::string_view key) const {
    if (key >= end_) {
      iterator_->SeekToLast();
      return;
    }
    iterator_->SeekForPrev(key);
    if (iterator_->Valid() && iterator_->key() == key) {
      iterator_->Prev();
    }
  }

 private:
  const std::string begin_;
  const std::string end_;
  const rocksdb::Slice begin_slice_ = begin_;
  const rocksdb::Slice end_slice_ = end_;
  std::unique_ptr<rocksdb::Iterator> iterator_;
};

}  // namespace lockstep
