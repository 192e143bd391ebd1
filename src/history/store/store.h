// The database of history: RocksDB in one directory, with one column family. keys.h defines the
// keys.
//
// Durability: written rows survive kill -9, because the WAL or the rows' file is in the page cache.
// After Sync they also survive a loss of power.
// Errors: kIoError and kCorruption contain RocksDB's message. kAlreadyExists: another process uses
// the directory. After a disk error RocksDB writes nothing more, even if the disk works again.
// Problem() then returns the error, stored rows can still be read, and Reopen enables writing
// again.
// Threads: CopyTo, Problem, DamageSeen, Keep: any. The rest: one at a time.
#pragma once

#include <rocksdb/db.h>

#include <cstdint>
#include <memory>
#include <shared_mutex>
#include <string>
#include <string_view>
#include <utility>

#include "base/status.h"
#include "history/store/kept_rows.h"
#include "history/store/keys.h"
#include "history/store/row_batch.h"

namespace lockstep {

class HistoryStore {
 public:
  // 0 seconds: rows are kept forever. Otherwise rows for which Keep has no place disappear, at the
  // latest half of this time later.
  [[nodiscard]] static Result<std::unique_ptr<HistoryStore>> Open(const std::string& directory,
                                                                  std::int64_t keep_seconds = 0);
  ~HistoryStore();
  HistoryStore(const HistoryStore&) = delete;
  HistoryStore& operator=(const HistoryStore&) = delete;

  // Writes all rows or none. Requires sorted rows. After an error the same rows may be written
  // again.
  [[nodiscard]] Status Write(const RowBatch& rows);
  // The same, but writes the rows as a file that becomes part of the database. For very many rows
  // this is a quarter of the work; for few rows it would only be one more file to search.
  [[nodiscard]] Status WriteFile(const RowBatch& rows);
  [[nodiscard]] Status Sync();
  // Decides from now on which rows disappear. Requires a limited time.
  void Keep(KeptRows kept) { filter_->Publish(std::move(kept)); }
  // Creates `directory`, which must not exist, as a separate database with everything written so
  // far. Files are shared if the file system supports it. May run during all other calls.
  // kUnavailable: there is a problem.
  [[nodiscard]] Status CopyTo(const std::string& directory) const;

  // The error that has stopped all writes; Ok: there was none.
  [[nodiscard]] Status Problem() const;
  // kCorruption: a read has met damaged rows; Ok: none has.
  [[nodiscard]] Status DamageSeen() const;
  // Converts the status of a read, and remembers damage.
  [[nodiscard]] Status NoteRead(const rocksdb::Status& status) const;
  // Closes the database and opens it again. It then has everything that was written, as after a
  // kill. No cursor may be open.
  // Errors: the problem remains. While the disk accepts no writes, the database stays open, and
  // stored rows can be read. If it could not be opened again, all reads return kUnavailable until
  // Reopen succeeds. kUnavailable: CopyTo is running.
  [[nodiscard]] Status Reopen();

  // False: there is no such row.
  [[nodiscard]] Result<bool> Get(const HistoryKey& key, std::string& value) const;
  // Null: the database is closed.
  [[nodiscard]] std::unique_ptr<rocksdb::Iterator> Iterate(
      const rocksdb::ReadOptions& options) const;

 private:
  class ErrorNotes;

  HistoryStore(std::string directory, std::int64_t keep_seconds);
  [[nodiscard]] Status OpenDatabase(bool create_if_missing);
  // Whether the disk has room for what RocksDB writes when it is opened.
  [[nodiscard]] Status CheckRoom() const;
  // Converts the status of a write; remembers an error as the problem.
  [[nodiscard]] Status Noted(const rocksdb::Status& status) const;

  const std::string directory_;
  const std::int64_t keep_seconds_;
  // RocksDB's threads use these too.
  std::shared_ptr<ErrorNotes> notes_;
  std::shared_ptr<ErrorNotes> damage_;  // of reads
  std::shared_ptr<KeptRowsFilter> filter_ = std::make_shared<KeptRowsFilter>();
  mutable std::shared_mutex closing_;  // locked while db_ is closed; CopyTo takes a shared lock
  std::unique_ptr<rocksdb::DB> db_;    // null: the database could not be opened again
};

// Reads the rows whose keys begin with a prefix, in the order of keys.
class HistoryCursor {
 public:
  HistoryCursor(const HistoryStore& store, const HistoryKey& prefix);
  ~HistoryCursor();
  HistoryCursor(const HistoryCursor&) = delete;
  HistoryCursor& operator=(const HistoryCursor&) = delete;

  // Moves to the first row at or after `key`, to the last one at or before it, or to the first or
  // last row of the prefix. False: there is none.
  bool Seek(const HistoryKey& key);
  bool SeekForPrev(const HistoryKey& key);
  bool SeekToFirst();
  bool SeekToLast();
  bool Next();
  bool Prev();

  // Of the current row; valid until the cursor moves.
  [[nodiscard]] std::string_view key() const;
  [[nodiscard]] std::string_view value() const;
  // The error if a row could not be read; Ok at the end of the rows. kUnavailable: the store is
  // closed.
  [[nodiscard]] Status status() const;

 private:
  const HistoryStore& store_;
  std::string prefix_;
  std::string end_;  // the first key after all keys with the prefix
  rocksdb::Slice end_slice_;
  rocksdb::Slice begin_slice_;
  std::unique_ptr<rocksdb::Iterator> rows_;  // null: the store is closed
};

[[nodiscard]] Status FromRocksDb(const rocksdb::Status& status);
[[nodiscard]] inline rocksdb::Slice SliceOf(const HistoryKey& key) {
  return {key.view().data(), key.view().size()};
}

}  // namespace lockstep
