// The history database: RocksDB in one directory, with one column family. keys.h defines the keys.
// A row is stored singly, in a block (row_block.h) or in a group (order_group.h), and reads do not
// show which. If it is stored in two ways, the single row is the newer one.
//
// Durability: written rows survive kill -9, because the WAL or the ingested file is in the page
// cache. After Sync they also survive a power loss.
// Errors: kIoError and kCorruption carry RocksDB's message. kAlreadyExists means that another
// process uses the directory. After a disk error RocksDB stops writing, even if the disk recovers.
// Problem() then returns the error, stored rows remain readable, and Reopen re-enables writes.
// Threads: any thread may call CopyTo, Problem, DamageSeen and Keep. Other calls must not overlap.
#pragma once

#include <rocksdb/db.h>
#include <rocksdb/snapshot.h>

#include <cstdint>
#include <functional>
#include <memory>
#include <set>
#include <shared_mutex>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/status.h"
#include "history/blocks/row_block.h"
#include "history/store/kept_rows.h"
#include "history/store/keys.h"
#include "history/store/order_group.h"
#include "history/store/row_batch.h"
#include "history/store/segment_files.h"
#include "history/store/unwritten_rows.h"

namespace lockstep {

class HistoryStore {
 public:
  // A `keep_seconds` of 0 keeps rows forever. Otherwise rows that Keep does not cover are removed
  // within half of that period.
  [[nodiscard]] static Result<std::unique_ptr<HistoryStore>> Open(const std::string& directory,
                                                                  std::int64_t keep_seconds = 0);
  // Sees the rows as they are now, even while another process has the store open.
  [[nodiscard]] static Result<std::unique_ptr<const HistoryStore>> OpenReadOnly(
      const std::string& directory);
  ~HistoryStore();
  HistoryStore(const HistoryStore&) = delete;
  HistoryStore& operator=(const HistoryStore&) = delete;

  // Writes all rows or none. Requires sorted rows. After an error, the caller may retry them.
  [[nodiscard]] Status Write(const RowBatch& rows);
  // Like Write, but ingests the rows as a file, and appends their closed orders to a segment file. For
  // a very large batch this is a quarter of the work; for a small one it would only add a file to
  // search. No row is later than the engine time `time_ns`.
  [[nodiscard]] Status WriteFile(const RowBatch& rows, std::int64_t time_ns = 0);
  // Removes a row even from a block, which it rewrites. For repairs; no snapshot may be open.
  [[nodiscard]] Status Erase(const HistoryKey& key);
  [[nodiscard]] Status Sync();
  // Sets the retention rules from now on. Requires a retention period.
  void Keep(KeptRows kept) { filter_->Publish(std::move(kept)); }
  // Removes the segment files whose orders all closed before this time. Does nothing during CopyTo.
  [[nodiscard]] Status RemoveSegmentsBefore(std::int64_t since_ns);
  void KeepEventRows(std::int64_t since_ns) { filter_->KeepEventRows(since_ns); }
  // Makes RocksDB rewrite each file at least this often, which removes the file's expired rows. Does
  // nothing if that is already the case.
  [[nodiscard]] Status RewriteFilesEvery(std::int64_t seconds);
  // Creates `directory`, which must not exist, as a separate database with everything written so
  // far. Files are shared if the file system supports it. May overlap any other call. Returns
  // kUnavailable while Problem() is an error.
  [[nodiscard]] Status CopyTo(const std::string& directory) const;

  // The error that stopped all writes, or Ok.
  [[nodiscard]] Status Problem() const;
  // Returns kCorruption if any read has found damaged rows, otherwise Ok.
  [[nodiscard]] Status DamageSeen() const;
  // Closes and reopens the database, which then holds everything written, as after a kill. No
  // cursor or snapshot may be open.
  // Errors: Problem() stays set. While the disk rejects writes, the database stays open and
  // readable. If reopening fails, all reads return kUnavailable until Reopen succeeds. Returns
  // kUnavailable while CopyTo is running.
  [[nodiscard]] Status Reopen();

  // Makes reads see these rows too, until the next call. Null: only the written rows.
  void Show(UnwrittenRows* rows) { unwritten_ = rows; }
  [[nodiscard]] UnwrittenRows* unwritten() const { return unwritten_; }

  // Returns false if there is no such row. With a snapshot, a row that was written before the
  // snapshot has the value that it had then.
  [[nodiscard]] Result<bool> Get(const HistoryKey& key, std::string& value,
                                 rocksdb::ManagedSnapshot* snapshot = nullptr) const;
  // Returns null if the store is closed.
  [[nodiscard]] std::unique_ptr<rocksdb::ManagedSnapshot> TakeSnapshot() const;

 private:
  friend class HistoryCursor;
  class FirstError;

  HistoryStore(std::string directory, std::int64_t keep_seconds);
  static Status Closed() { return {StatusCode::kUnavailable, "history is closed after an error"}; }
  [[nodiscard]] Status OpenDatabase(bool create_if_missing);
  // Checks that the disk has space for what RocksDB writes when it opens.
  [[nodiscard]] Status CheckDiskSpace() const;
  [[nodiscard]] Status LoadSegmentsAndGroups();
  // Appends the closed orders to a segment file, and returns a reference for each of their blocks.
  [[nodiscard]] Result<std::vector<BlockReference>> WriteSegment(const RowBatch& rows,
                                                                 std::int64_t time_ns,
                                                                 SegmentFiles::Segment& segment);
  void ForgetReads() const;
  // Keeps open_groups_ up to date with rows that were written.
  void FollowGroups(const RowBatch& rows);
  [[nodiscard]] Result<bool> GetFromOpenBlock(std::string_view key, std::string& value,
                                              const rocksdb::Snapshot* snapshot) const;
  [[nodiscard]] Result<bool> GetFromGroup(std::string_view key, std::string& value,
                                          const rocksdb::Snapshot* snapshot) const;
  [[nodiscard]] Result<bool> GetFromBlock(std::string_view key, std::string& value) const;
  // Remembers damage, and returns the status.
  [[nodiscard]] Status TrackRead(const Status& status) const;
  // Converts the status of a write; remembers an error as the problem.
  [[nodiscard]] Status TrackWrite(const rocksdb::Status& status) const;

  const std::string directory_;
  std::int64_t rewrite_seconds_;  // 0: files are not rewritten because of their age
  // RocksDB's threads use these too.
  std::shared_ptr<FirstError> write_error_;
  std::shared_ptr<FirstError> damage_;  // errors seen by reads
  std::shared_ptr<KeptRowsFilter> filter_ = std::make_shared<KeptRowsFilter>();
  mutable std::shared_mutex closing_;  // locked while db_ is closed; CopyTo takes a shared lock
  std::unique_ptr<rocksdb::DB> db_;    // null if reopening failed
  SegmentFiles segments_;
  std::string segment_;  // reused buffer
  // The keys of the groups' open blocks. Only a shortcut: Get finds an order without them too.
  std::set<std::string, std::less<>> open_groups_;
  // What Get read last. A query often looks up neighbouring orders.
  mutable RowBlock last_block_;
  mutable RowBlock last_open_block_;
  mutable StoredGroup last_group_{segments_};
  mutable std::uint64_t last_sequence_ = 0;  // the last read's snapshot sequence + 1; 0: none
  UnwrittenRows* unwritten_ = nullptr;
};

[[nodiscard]] inline rocksdb::Slice SliceOf(const HistoryKey& key) {
  return {key.view().data(), key.view().size()};
}

}  // namespace lockstep
