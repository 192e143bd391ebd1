#include "history/store/store.h"

#include <fcntl.h>
#include <rocksdb/cache.h>
#include <rocksdb/convenience.h>
#include <rocksdb/env.h>
#include <rocksdb/filter_policy.h>
#include <rocksdb/listener.h>
#include <rocksdb/slice_transform.h>
#include <rocksdb/sst_file_writer.h>
#include <rocksdb/table.h>
#include <rocksdb/utilities/checkpoint.h>
#include <rocksdb/write_batch.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cerrno>
#include <cstdarg>
#include <cstddef>
#include <cstring>
#include <filesystem>
#include <iterator>
#include <mutex>
#include <optional>
#include <span>
#include <system_error>

#include "base/crc32c.h"
#include "base/os/posix_file.h"
#include "base/time_units.h"
#include "history/blocks/bounded_iterator.h"
#include "history/blocks/rocksdb_status.h"
#include "history/store/open_rocksdb.h"
#include "history/store/series_flush_policy.h"

namespace lockstep {
namespace {

constexpr std::size_t kMiB = std::size_t{1} << 20U;
// How often a file is rewritten per retention period. Each rewrite costs a compaction.
constexpr std::int64_t kRewrites = 2;
// A segment file covers at most this fraction of the retention period.
constexpr std::int64_t kFilesPerPeriod = 16;
// kRowsAhead: how many rows ahead the writer prefetches. kNextFile: holds a batch of rows until it
// is ingested; a leftover file is replaced.
constexpr std::size_t kRowsAhead = 8;
constexpr const char* kNextFile = "/next.rows";
constexpr const char* kSpaceProbeFile = "/room.test";
// Space needed besides the WAL's rows, for the manifest and file footers.
constexpr std::int64_t kSpareBytes = std::int64_t{1} << 20;

// RocksDB's own log file is not needed, and on a full disk its writer fails an assertion in
// Debian's build. Every error is returned as a status anyway.
class NoLog final : public rocksdb::Logger {
 public:
  using rocksdb::Logger::Logv;
  void Logv(const char* /*format*/, va_list /*arguments*/) override {}
};

// The rows of a series arrive in id order, so the memtable starts each insert at the
// previous one instead of at the head.
class RowsOfOneKind final : public rocksdb::SliceTransform {
 public:
  [[nodiscard]] const char* Name() const override { return "lockstep.RowsOfOneKind"; }
  [[nodiscard]] rocksdb::Slice Transform(const rocksdb::Slice& key) const override {
    return {key.data(), PrefixBytes(key)};
  }
  [[nodiscard]] bool InDomain(const rocksdb::Slice& key) const override {
    return key.size() > PrefixBytes(key);
  }

 private:
  static std::size_t PrefixBytes(const rocksdb::Slice& key) {
    return SeriesBytes(static_cast<HistoryTable>(TableLetterOf(key.ToStringView())));
  }
};

HistoryKey KeyOfSegmentFile(std::uint32_t file) {
  return HistoryKey(HistoryTable::kSegmentFiles).Put32(file);
}

template <class Record>
rocksdb::Slice SliceOfRecord(const Record& record) {
  return {reinterpret_cast<const char*>(&record), sizeof(record)};
}

rocksdb::CompressionType BestCompression() {
  const auto supported = rocksdb::GetSupportedCompressions();
  for (const auto type : {rocksdb::kLZ4Compression, rocksdb::kSnappyCompression}) {
    if (std::ranges::find(supported, type) != supported.end()) {
      return type;
    }
  }
  return rocksdb::kNoCompression;
}

rocksdb::Options StoreOptions() {
  rocksdb::BlockBasedTableOptions table;
  // The newest format that RocksDB 7.8 reads. Builds with different versions of RocksDB open each
  // other's data directories, and copy history between nodes.
  table.format_version = 5;
  // One shard: only one thread reads, and a single file's filter would fill a smaller shard.
  table.block_cache = rocksdb::NewLRUCache(64 * kMiB, 0);
  table.cache_index_and_filter_blocks = true;
  table.pin_l0_filter_and_index_blocks_in_cache = true;
  table.filter_policy.reset(rocksdb::NewBloomFilterPolicy(10));
  table.flush_block_policy_factory = std::make_shared<SeriesFlushPolicyFactory>();
  table.index_type = rocksdb::BlockBasedTableOptions::kBinarySearchWithFirstKey;
  table.index_shortening = rocksdb::BlockBasedTableOptions::IndexShorteningMode::kNoShortening;

  rocksdb::Options options;
  options.create_if_missing = true;
  options.table_factory.reset(rocksdb::NewBlockBasedTableFactory(table));
  options.write_buffer_size = 32 * kMiB;
  options.max_write_buffer_number = 3;
  options.allow_concurrent_memtable_write = false;  // there is one writer
  options.memtable_insert_with_hint_prefix_extractor = std::make_shared<RowsOfOneKind>();
  options.max_background_jobs = 2;
  // Under load, level 0 gets a file of 10 to 30 MB every second, and each compaction
  // rewrites the next level. Compact rarely, because trading needs the same cores.
  options.level0_file_num_compaction_trigger = 24;
  options.level0_slowdown_writes_trigger = 64;
  options.level0_stop_writes_trigger = 96;
  options.max_bytes_for_level_base = 512 * kMiB;
  options.max_open_files = 512;
  // The first two levels are rewritten too often for compression to pay off.
  options.compression = BestCompression();
  options.compression_per_level = {rocksdb::kNoCompression, rocksdb::kNoCompression,
                                   options.compression};
  options.bytes_per_sync = kMiB;
  // Do not flush at shutdown: the WAL restores the memtable. Do flush at startup: rows that are
  // only in the old WAL are not durable, and syncing the new WAL does not change that.
  options.avoid_flush_during_shutdown = true;
  options.avoid_flush_during_recovery = false;
  // An idle exchange writes nothing.
  options.stats_dump_period_sec = 0;
  options.stats_persist_period_sec = 0;
  // RocksDB 7.8 resumes with a failed log writer, and then aborts the process at the next write
  // (RocksDB's issues 11643 and 12998). HistoryStore::Reopen recovers instead.
  options.max_bgerror_resume_count = 0;
  options.info_log = std::make_shared<NoLog>();
  options.max_manifest_file_size = std::uint64_t{64} << 20U;  // a start reads all of it
  return options;
}

}  // namespace

// Keeps the first error that stops RocksDB from writing. This includes errors on its background
// threads, which only the next write would report.
class HistoryStore::FirstError final : public rocksdb::EventListener {
 public:
  void OnBackgroundError(rocksdb::BackgroundErrorReason reason, rocksdb::Status* error) override {
    // Compactions resume automatically once there is disk space.
    if (reason != rocksdb::BackgroundErrorReason::kCompaction || IsHard(*error)) {
      Record(FromRocksDb(*error));
    }
  }
  void OnErrorRecoveryBegin(rocksdb::BackgroundErrorReason /*reason*/, rocksdb::Status error,
                            bool* auto_recovery) override {
    *auto_recovery = !IsHard(error);
  }

  void Record(const Status& status) {
    const std::lock_guard lock(mutex_);
    if (first_.ok()) {
      first_ = status;
      has_any_ = true;
    }
  }
  void Clear() {
    const std::lock_guard lock(mutex_);
    first_ = Status::Ok();
    has_any_ = false;
  }
  [[nodiscard]] Status First() const {
    if (!has_any_) {
      return Status::Ok();
    }
    const std::lock_guard lock(mutex_);
    return first_;
  }

 private:
  static bool IsHard(const rocksdb::Status& error) {
    return error.severity() >= rocksdb::Status::Severity::kHardError;
  }

  mutable std::mutex mutex_;  // guards the members below
  Status first_;
  std::atomic<bool> has_any_{false};
};

HistoryStore::HistoryStore(std::string directory, std::int64_t keep_seconds)
    : directory_(std::move(directory)),
      rewrite_seconds_(keep_seconds == 0 ? 0 : std::max<std::int64_t>(keep_seconds / kRewrites, 1)),
      write_error_(std::make_shared<FirstError>()),
      damage_(std::make_shared<FirstError>()),
      segments_(directory_,
                keep_seconds == 0 ? INT64_MAX : keep_seconds * kNsPerSecond / kFilesPerPeriod) {}

HistoryStore::~HistoryStore() = default;

Result<std::unique_ptr<HistoryStore>> HistoryStore::Open(const std::string& directory,
                                                         std::int64_t keep_seconds) {
  LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(directory));
  std::unique_ptr<HistoryStore> store(new HistoryStore(directory, keep_seconds));
  LOCKSTEP_RETURN_IF_ERROR(store->OpenDatabase(true));
  return store;
}

Result<std::unique_ptr<const HistoryStore>> HistoryStore::OpenReadOnly(
    const std::string& directory) {
  std::unique_ptr<HistoryStore> store(new HistoryStore(directory, 0));
  const rocksdb::Status status = OpenRocksDb(store->db_, [&](auto* opened) {
    return rocksdb::DB::OpenForReadOnly(StoreOptions(), directory, opened);
  });
  if (!status.ok()) {
    return Error(FromRocksDb(status).code(), directory + ": " + status.ToString());
  }
  LOCKSTEP_RETURN_IF_ERROR(store->LoadSegmentsAndGroups());
  return store;
}

Status HistoryStore::OpenDatabase(bool create_if_missing) {
  rocksdb::Options options = StoreOptions();
  options.create_if_missing = create_if_missing;
  options.listeners.push_back(write_error_);
  options.compaction_filter_factory = filter_;
  // Files of old rows are never compacted with new ones, so nothing else would rewrite them.
  options.periodic_compaction_seconds = static_cast<std::uint64_t>(rewrite_seconds_);
  // RocksDB's threads keep the normal priority. Without idle cores, low-priority compactions would
  // never finish. RocksDB would then stall writes, which throttles the exchange.
  const rocksdb::Status status = OpenRocksDb(
      db_, [&](auto* opened) { return rocksdb::DB::Open(options, directory_, opened); });
  if (status.ok()) {
    LOCKSTEP_RETURN_IF_ERROR(LoadSegmentsAndGroups());
    return segments_.Recover();
  }
  const std::string text = status.ToString();
  // Match only the prefix, because the rest contains the directory name.
  if (text.starts_with("IO error: While lock file") ||
      text.starts_with("IO error: lock hold by current process")) {
    return {StatusCode::kAlreadyExists,
            directory_ + ": another process uses this directory (" + text + ")"};
  }
  return {FromRocksDb(status).code(), directory_ + ": " + text};
}

Status HistoryStore::LoadSegmentsAndGroups() {
  const HistoryKey table(HistoryTable::kSegmentFiles);
  const BoundedIterator rows(*db_, std::string(table.view()), KeyAfterPrefix(table.view()));
  SegmentFiles::Catalog catalog;
  for (rows->SeekToFirst(); rows->Valid(); rows->Next()) {
    SegmentFiles::Listing& listing = catalog[KeyNumber32(rows->key().ToStringView(), 1)];
    std::memcpy(&listing, rows->value().data(), std::min(rows->value().size(), sizeof(listing)));
  }
  segments_.Open(std::move(catalog));
  const HistoryKey listed(HistoryTable::kOpenGroups);
  const BoundedIterator groups(*db_, std::string(listed.view()), KeyAfterPrefix(listed.view()));
  open_groups_.clear();
  for (groups->SeekToFirst(); groups->Valid(); groups->Next()) {
    open_groups_.emplace(KeyIn(HistoryTable::kOrderGroups, groups->key().ToStringView()).view());
  }
  return rows.status().ok() ? groups.status() : rows.status();
}

// The listings go first, so that a crash leaves only unlisted files.
Status HistoryStore::RemoveSegmentsBefore(std::int64_t since_ns) {
  const std::unique_lock lock(closing_, std::try_to_lock);
  const SegmentFiles::Catalog& catalog = segments_.catalog();
  std::vector<std::uint32_t> expired;
  rocksdb::WriteBatch batch;
  for (const auto& [file, listing] : catalog) {
    const bool is_last = file == catalog.rbegin()->first;
    if (!lock || listing.newest_ns >= since_ns || (is_last && listing.bytes == 0)) {
      break;
    }
    const HistoryKey key = KeyOfSegmentFile(file);
    LOCKSTEP_RETURN_IF_ERROR(
        FromRocksDb(is_last ? batch.Put(SliceOf(key), SliceOfRecord(SegmentFiles::Listing()))
                            : batch.Delete(SliceOf(key))));
    expired.push_back(file);
  }
  if (expired.empty()) {
    return Status::Ok();
  }
  ForgetReads();
  LOCKSTEP_RETURN_IF_ERROR(TrackWrite(db_->Write(rocksdb::WriteOptions(), &batch)));
  LOCKSTEP_RETURN_IF_ERROR(Sync());
  for (const std::uint32_t file : expired) {
    LOCKSTEP_RETURN_IF_ERROR(segments_.Remove(file));
  }
  return Status::Ok();
}

void HistoryStore::FollowGroups(const RowBatch& rows) {
  for (std::size_t i = 0; i < rows.size() && rows[i].key < "a"; ++i) {
    if (const RowBatch::Row row = rows[i];
        static_cast<HistoryTable>(row.key.front()) == HistoryTable::kOpenGroups) {
      std::string key(KeyIn(HistoryTable::kOrderGroups, row.key).view());
      row.is_deletion ? void(open_groups_.erase(key)) : void(open_groups_.insert(std::move(key)));
    }
  }
}

void HistoryStore::ForgetReads() const {
  last_block_.Clear();
  last_open_block_.Clear();
  last_group_.Clear();
}

Status HistoryStore::RewriteFilesEvery(std::int64_t seconds) {
  if (rewrite_seconds_ != 0 && rewrite_seconds_ <= seconds) {
    return Status::Ok();
  }
  LOCKSTEP_RETURN_IF_ERROR(Problem());
  rewrite_seconds_ = seconds;
  return TrackWrite(db_->SetOptions({{"periodic_compaction_seconds", std::to_string(seconds)}}));
}

Status HistoryStore::CheckDiskSpace() const {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto names, ListFiles(directory_));
  // Opening the database writes the rows of the WAL to files.
  std::int64_t bytes = kSpareBytes;
  for (const std::string& name : names) {
    std::error_code gone;
    const auto size = std::filesystem::file_size(directory_ + "/" + name, gone);
    bytes += name.ends_with(".log") && !gone ? static_cast<std::int64_t>(size) : 0;
  }
  const std::string path = directory_ + kSpaceProbeFile;
  LOCKSTEP_ASSIGN_OR_RETURN(const auto file, OpenFile(path, O_WRONLY | O_CREAT | O_TRUNC));
  unlink(path.c_str());  // closing the file frees its space
  constexpr std::array<std::byte, 4'096> kPage{};
  Status status = WriteAt(file.get(), path, kPage, 0);
  if (status.ok()) {
    status = SyncData(file.get(), path);
  }
  if (status.ok() && fallocate(file.get(), 0, 0, bytes) != 0) {
    // Not every file system supports fallocate. A file size limit does not matter here, because the
    // next write goes to a new file.
    const int error = errno;
    status =
        error == EOPNOTSUPP || error == EFBIG ? Status::Ok() : IoError(path, "fallocate", error);
  }
  return status;
}

Status HistoryStore::Problem() const { return write_error_->First(); }

Status HistoryStore::DamageSeen() const { return damage_->First(); }

Status HistoryStore::TrackRead(const Status& status) const {
  if (status.code() == StatusCode::kCorruption) {
    damage_->Record(status);
  }
  return status;
}

Status HistoryStore::Reopen() {
  const std::unique_lock lock(closing_, std::try_to_lock);
  if (!lock) {
    return {StatusCode::kUnavailable, directory_ + ": is being copied"};
  }
  LOCKSTEP_RETURN_IF_ERROR(CheckDiskSpace());
  db_.reset();
  ForgetReads();
  const Status before = write_error_->First();
  write_error_->Clear();
  // Do not create an empty database: it would look like a market without history.
  Status opened = OpenDatabase(false);
  if (!opened.ok()) {
    write_error_->Record(before.ok() ? opened : before);
  }
  return opened;
}

Status HistoryStore::TrackWrite(const rocksdb::Status& status) const {
  if (!status.ok()) {
    write_error_->Record(FromRocksDb(status));
  }
  return FromRocksDb(status);
}

Status HistoryStore::Write(const RowBatch& rows) {
  LOCKSTEP_RETURN_IF_ERROR(Problem());
  ForgetReads();                             // retention may have removed its rows
  constexpr std::size_t kFramingBytes = 16;  // of a row, and of the batch
  std::size_t bytes = kFramingBytes;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    bytes += kFramingBytes + rows[i].key.size() + rows[i].value.size();
  }
  rocksdb::WriteBatch batch(bytes);
  for (std::size_t i = 0; i < rows.size(); ++i) {
    rows.Prefetch(i + kRowsAhead);
    const RowBatch::Row row = rows[i];
    const rocksdb::Status added =
        row.is_deletion ? batch.Delete(row.key) : batch.Put(row.key, row.value);
    if (!added.ok()) {
      return FromRocksDb(added);
    }
  }
  FollowGroups(rows);
  return TrackWrite(db_->Write(rocksdb::WriteOptions(), &batch));
}

Result<std::vector<BlockReference>> HistoryStore::WriteSegment(const RowBatch& rows,
                                                               std::int64_t time_ns,
                                                               SegmentFiles::Segment& segment) {
  std::vector<BlockReference> references;
  segment_.clear();
  for (std::size_t i = 0; i < rows.size() && rows[i].key < "a"; ++i) {
    if (const RowBatch::Row row = rows[i]; IsClosedBlockKey(row.key)) {
      references.push_back(
          {.offset = static_cast<std::uint32_t>(segment_.size()),
           .bytes = static_cast<std::uint32_t>(row.value.size()),
           .checksum = Crc32c(std::as_bytes(std::span(row.value))),
           .time_seconds = static_cast<std::uint32_t>(time_ns / kNsPerSecond + 1)});
      segment_ += row.value;
    }
  }
  if (!references.empty()) {
    LOCKSTEP_ASSIGN_OR_RETURN(segment, segments_.Append(segment_, time_ns));
  }
  for (BlockReference& reference : references) {
    reference.file = segment.file;
    reference.offset += segment.offset;
  }
  return references;
}

Status HistoryStore::WriteFile(const RowBatch& rows, std::int64_t time_ns) {
  LOCKSTEP_RETURN_IF_ERROR(Problem());
  ForgetReads();
  FollowGroups(rows);
  SegmentFiles::Segment segment;
  LOCKSTEP_ASSIGN_OR_RETURN(const auto references, WriteSegment(rows, time_ns, segment));
  rocksdb::Options options = db_->GetOptions();
  options.compression = rocksdb::kNoCompression;
  options.compression_per_level.clear();
  rocksdb::SstFileWriter file(rocksdb::EnvOptions(options), options);
  const std::string path = db_->GetName() + kNextFile;
  // A file left by a killed process may be a hard link to a file that is now part of the database.
  // Writing to it would corrupt the database.
  std::error_code error;
  std::filesystem::remove(path, error);
  if (error) {
    return {StatusCode::kIoError, path + ": " + error.message()};
  }
  rocksdb::Status status = file.Open(path);
  if (status.ok() && !references.empty()) {
    status = file.Put(SliceOf(KeyOfSegmentFile(segment.file)), SliceOfRecord(segment.listing));
  }
  auto reference = references.begin();
  for (std::size_t i = 0; status.ok() && i < rows.size(); ++i) {
    rows.Prefetch(i + kRowsAhead);
    const RowBatch::Row row = rows[i];
    const rocksdb::Slice value =
        IsClosedBlockKey(row.key) ? SliceOfRecord(*reference++) : rocksdb::Slice(row.value);
    status = row.is_deletion ? file.Delete(row.key) : file.Put(row.key, value);
  }
  if (status.ok()) {
    status = file.Finish();
  }
  if (status.ok()) {
    rocksdb::IngestExternalFileOptions how;
    how.move_files = true;
    // A failed ingestion may have stored the rows. Only reopening shows that.
    LOCKSTEP_RETURN_IF_ERROR(TrackWrite(db_->IngestExternalFile({path}, how)));
    if (!references.empty()) {
      segments_.Commit(segment);
    }
  }
  return FromRocksDb(status);
}

Status HistoryStore::Erase(const HistoryKey& key) {
  LOCKSTEP_RETURN_IF_ERROR(Problem());
  ForgetReads();
  rocksdb::WriteBatch batch;
  LOCKSTEP_RETURN_IF_ERROR(FromRocksDb(batch.Delete(SliceOf(key))));
  const std::string block_key = BlockKeyOf(key.view());
  const BoundedIterator blocks(*db_, block_key, KeyAfterPrefix(BlockKeyOf(SeriesOf(key.view()))));
  blocks->Seek(block_key);
  LOCKSTEP_RETURN_IF_ERROR(TrackRead(blocks.status()));
  if (blocks->Valid()) {
    RowBlock block;
    LOCKSTEP_RETURN_IF_ERROR(block.Unpack(blocks->value().ToStringView()));
    BlockBuilder rest;
    for (const RowBlock::Row& row : block.rows()) {
      if (row.key != key.view()) {
        rest.Add(row.key, row.value);
      }
    }
    LOCKSTEP_RETURN_IF_ERROR(FromRocksDb(
        rest.rows() == 0 ? batch.Delete(blocks->key()) : batch.Put(blocks->key(), rest.Finish())));
  }
  return TrackWrite(db_->Write(rocksdb::WriteOptions(), &batch));
}

Status HistoryStore::Sync() {
  Status problem = Problem();
  return problem.ok() ? TrackWrite(db_->FlushWAL(true)) : problem;
}

Status HistoryStore::CopyTo(const std::string& directory) const {
  const std::shared_lock lock(closing_);
  if (const Status problem = Problem(); !problem.ok()) {
    return {StatusCode::kUnavailable, "history cannot be copied now: " + problem.message()};
  }
  rocksdb::Checkpoint* made = nullptr;
  rocksdb::Status status = rocksdb::Checkpoint::Create(db_.get(), &made);
  const std::unique_ptr<rocksdb::Checkpoint> checkpoint(made);
  if (status.ok()) {
    status = checkpoint->CreateCheckpoint(directory);
  }
  // Afterwards, so that the copy has every segment that the checkpoint lists.
  return status.ok() ? segments_.CopyTo(directory) : FromRocksDb(status);
}

std::unique_ptr<rocksdb::ManagedSnapshot> HistoryStore::TakeSnapshot() const {
  return db_ == nullptr ? nullptr : std::make_unique<rocksdb::ManagedSnapshot>(db_.get());
}

// A row in a block never changes, so only single rows and groups need the snapshot.
Result<bool> HistoryStore::Get(const HistoryKey& key, std::string& value,
                               rocksdb::ManagedSnapshot* snapshot) const {
  if (db_ == nullptr) {
    return std::unexpected(Closed());
  }
  if (unwritten_ != nullptr && snapshot == nullptr) {
    const UnwrittenRows::Rows& rows = unwritten_->Covering(key);
    if (const auto row = rows.find(key.view()); row != rows.end()) {
      value = row->second;
      return true;
    }
  }
  rocksdb::ReadOptions options;
  options.snapshot = snapshot == nullptr ? nullptr : snapshot->snapshot();
  const std::uint64_t sequence =
      snapshot == nullptr ? 0 : options.snapshot->GetSequenceNumber() + 1;
  if (std::exchange(last_sequence_, sequence) != sequence) {
    ForgetReads();
  }
  if (key.table() == HistoryTable::kOrders) {
    if (const auto found = GetFromOpenBlock(key.view(), value, options.snapshot);
        !found || *found) {
      return found ? found : std::unexpected(TrackRead(found.error()));
    }
  }
  const rocksdb::Status status = db_->Get(options, SliceOf(key), &value);
  if (!status.IsNotFound()) {
    LOCKSTEP_RETURN_IF_ERROR(TrackRead(FromRocksDb(status)));
    return true;
  }
  if (key.table() == HistoryTable::kOrders) {
    const auto found = GetFromGroup(key.view(), value, options.snapshot);
    if (!found || *found) {
      return found ? found : std::unexpected(TrackRead(found.error()));
    }
  }
  return HasBlocks(key.table()) ? GetFromBlock(key.view(), value) : false;
}

// No single row replaces an order in an open block.
Result<bool> HistoryStore::GetFromOpenBlock(std::string_view key, std::string& value,
                                            const rocksdb::Snapshot* snapshot) const {
  if (!last_open_block_.Covers(key)) {
    const HistoryKey wanted = KeyIn(HistoryTable::kOrderGroups, key);
    const auto later = open_groups_.upper_bound(wanted.view());
    if (later == open_groups_.begin() || SeriesOf(*std::prev(later)) != SeriesOf(wanted.view())) {
      return false;
    }
    rocksdb::ReadOptions options;
    options.snapshot = snapshot;
    const rocksdb::Status status = db_->Get(options, *std::prev(later), &value);
    if (status.IsNotFound()) {
      return false;
    }
    LOCKSTEP_RETURN_IF_ERROR(status.ok() ? last_open_block_.Unpack(value) : FromRocksDb(status));
  }
  const auto record = last_open_block_.Find(key);
  value = record.value_or("");
  return record.has_value();
}

Result<bool> HistoryStore::GetFromGroup(std::string_view key, std::string& value,
                                        const rocksdb::Snapshot* snapshot) const {
  const HistoryKey series = KeyIn(HistoryTable::kOrderGroups, SeriesOf(key));
  std::optional<std::string_view> record;
  if (last_group_.key().starts_with(series.view())) {
    LOCKSTEP_ASSIGN_OR_RETURN(record, last_group_.Find(key));
  }
  if (!record) {
    const BoundedIterator blocks(*db_, std::string(series.view()), KeyAfterPrefix(series.view()),
                                 snapshot);
    blocks.SeekBefore(KeyAfterGroup(key));
    LOCKSTEP_RETURN_IF_ERROR(last_group_.Collect(blocks, false));
    LOCKSTEP_ASSIGN_OR_RETURN(record, last_group_.Find(key));
  }
  value = record.value_or("");
  return record.has_value();
}

Result<bool> HistoryStore::GetFromBlock(std::string_view key, std::string& value) const {
  if (!last_block_.Covers(key)) {
    const std::string block_key = BlockKeyOf(key);
    const BoundedIterator blocks(*db_, block_key, KeyAfterPrefix(BlockKeyOf(SeriesOf(key))));
    blocks->Seek(block_key);
    if (!blocks->Valid()) {
      LOCKSTEP_RETURN_IF_ERROR(TrackRead(blocks.status()));
      return false;
    }
    LOCKSTEP_RETURN_IF_ERROR(last_block_.Unpack(blocks->value().ToStringView()));
  }
  const auto record = last_block_.Find(key);
  value = record.value_or("");
  return record.has_value();
}

}  // namespace lockstep
