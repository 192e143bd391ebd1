#include "services/store/sqlite_store.h"

#include <fcntl.h>
#include <sqlite3.h>
#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <cstdint>
#include <cstring>
#include <filesystem>
#include <mutex>
#include <string_view>
#include <system_error>
#include <utility>

#include "base/os/lost_pages.h"
#include "base/os/posix_file.h"
#include "services/store/file_owner.h"

namespace lockstep {
namespace {

constexpr int kFormat = 1;
// Other processes lock the file for one commit at a time.
constexpr int kBusyMs = 5'000;
// A client whose version is older than this many commits must read all keys again.
constexpr std::uint64_t kKeptCommits = 1'000'000;

constexpr char kSetUp[] =
    "PRAGMA journal_mode=WAL;"
    "PRAGMA synchronous=FULL;"
    "PRAGMA secure_delete=ON;"
    "BEGIN IMMEDIATE;"
    "CREATE TABLE IF NOT EXISTS records("
    "name TEXT PRIMARY KEY NOT NULL, value BLOB NOT NULL, version INTEGER NOT NULL) WITHOUT ROWID;"
    "CREATE INDEX IF NOT EXISTS records_by_version ON records(version);"
    "CREATE TABLE IF NOT EXISTS commits(version INTEGER PRIMARY KEY, name INTEGER NOT NULL);"
    "INSERT INTO commits SELECT (SELECT ifnull(max(version),0) FROM records),random() "
    "WHERE NOT EXISTS(SELECT * FROM commits);"
    "COMMIT;";

// A single use of a prepared statement. Resets it at the end, so that no read stays open.
class Statement {
 public:
  explicit Statement(sqlite3_stmt* statement) : statement_(statement) {}
  ~Statement() {
    sqlite3_reset(statement_);
    sqlite3_clear_bindings(statement_);
  }
  Statement(const Statement&) = delete;
  Statement& operator=(const Statement&) = delete;

  // Bound strings and bytes must outlive this object.
  Statement& Bind(std::string_view text) {
    sqlite3_bind_text(statement_, ++bound_, text.data(), static_cast<int>(text.size()),
                      SQLITE_STATIC);
    return *this;
  }
  Statement& Bind(std::span<const std::byte> bytes) {
    sqlite3_bind_blob(statement_, ++bound_, bytes.data(), static_cast<int>(bytes.size()),
                      SQLITE_STATIC);
    return *this;
  }
  Statement& Bind(std::uint64_t number) {
    sqlite3_bind_int64(statement_, ++bound_, static_cast<sqlite3_int64>(number));
    return *this;
  }
  // Returns SQLITE_ROW, SQLITE_DONE or an error.
  int Step() { return sqlite3_step(statement_); }

  [[nodiscard]] std::uint64_t Number(int column) const {
    return static_cast<std::uint64_t>(sqlite3_column_int64(statement_, column));
  }
  // Columns: version, name.
  [[nodiscard]] StorePoint Point() const { return {.version = Number(0), .commit = Number(1)}; }
  // Columns: name, value, version.
  [[nodiscard]] StoredRecord Record() const {
    StoredRecord record;
    const auto* const name = reinterpret_cast<const char*>(sqlite3_column_text(statement_, 0));
    record.name.assign(name, static_cast<std::size_t>(sqlite3_column_bytes(statement_, 0)));
    const auto* const value = static_cast<const std::byte*>(sqlite3_column_blob(statement_, 1));
    record.value.assign(value, value + sqlite3_column_bytes(statement_, 1));
    record.version = Number(2);
    return record;
  }

 private:
  sqlite3_stmt* statement_;
  int bound_ = 0;
};

// Returns the first string that sorts after all strings with this prefix. Names are ASCII.
std::string PrefixEnd(std::string prefix) {
  if (prefix.empty()) {
    return "\x7F";
  }
  prefix.back() = static_cast<char>(prefix.back() + 1);
  return prefix;
}

}  // namespace

class SqliteStore::Impl {
 public:
  explicit Impl(std::string path) : path_(std::move(path)) {}
  ~Impl() {
    for (sqlite3_stmt* const statement :
         {read_, list_, changed_, last_, commit_, add_commit_, prune_commits_, write_, delete_}) {
      sqlite3_finalize(statement);
    }
    sqlite3_close(database_);
  }
  Impl(const Impl&) = delete;
  Impl& operator=(const Impl&) = delete;

  Status Open() {
    LOCKSTEP_RETURN_IF_ERROR(CreateFile());
    // SQLite holds no lock on this file, and repeats a failed checkpoint from it.
    LOCKSTEP_RETURN_IF_ERROR(RewriteLostPages(wal_path_, EvictedPages::kBecomeZeros));
    LOCKSTEP_ASSIGN_OR_RETURN(const auto writing, LockOutRepairs(wal_path_));
    if (sqlite3_open_v2(path_.c_str(), &database_, SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX,
                        nullptr) != SQLITE_OK) {
      return Failure();
    }
    sqlite3_busy_timeout(database_, kBusyMs);
    LOCKSTEP_RETURN_IF_ERROR(CheckFormat());
    if (!Run(kSetUp)) {
      return Failure();
    }
    const bool prepared =
        Prepare("SELECT name,value,version FROM records WHERE name=?", read_) &&
        Prepare(
            "SELECT name,value,version FROM records WHERE name>? AND name<? ORDER BY name "
            "LIMIT ?",
            list_) &&
        // The '+' makes SQLite use the version index instead of scanning all names.
        Prepare(
            "SELECT name,value,version FROM records WHERE version>? AND +name>? AND +name<? "
            "ORDER BY version LIMIT ?",
            changed_) &&
        Prepare("SELECT version,name FROM commits ORDER BY version DESC LIMIT 1", last_) &&
        Prepare("SELECT version,name FROM commits WHERE version=?", commit_) &&
        Prepare("INSERT INTO commits VALUES(?,random())", add_commit_) &&
        Prepare("DELETE FROM commits WHERE version<?", prune_commits_) &&
        Prepare(
            "INSERT INTO records(name,value,version) VALUES(?,?,?) ON CONFLICT(name) DO UPDATE "
            "SET value=excluded.value,version=excluded.version",
            write_) &&
        Prepare("DELETE FROM records WHERE name=?", delete_);
    return prepared ? Status::Ok() : Failure();
  }

  Result<std::optional<StoredRecord>> Read(const std::string& name) {
    const std::lock_guard lock(mutex_);
    return ReadLocked(name);
  }

  Result<std::vector<StoredRecord>> List(const std::string& prefix, const std::string& after,
                                         std::size_t limit) {
    const std::lock_guard lock(mutex_);
    const std::string end = PrefixEnd(prefix);
    Statement statement(list_);
    statement.Bind(std::max(prefix, after)).Bind(end).Bind(std::uint64_t{limit});
    return ReadAll(statement);
  }

  Result<ChangedRecords> ListChanged(const std::string& prefix, std::uint64_t version,
                                     std::size_t limit) {
    const std::lock_guard lock(mutex_);
    const std::string end = PrefixEnd(prefix);
    Statement statement(changed_);
    statement.Bind(version).Bind(prefix).Bind(end).Bind(std::uint64_t{limit});
    LOCKSTEP_ASSIGN_OR_RETURN(auto records, ReadAll(statement));
    const bool more = records.size() == limit;
    return ChangedRecords{.records = std::move(records), .more = more};
  }

  Result<StorePoint> Last() {
    const std::lock_guard lock(mutex_);
    return LastLocked();
  }

  Result<bool> WasAt(const StorePoint& point) {
    const std::lock_guard lock(mutex_);
    Statement statement(commit_);
    switch (statement.Bind(point.version).Step()) {
      case SQLITE_ROW:
        return statement.Point() == point;
      case SQLITE_DONE:
        return false;
      default:
        return std::unexpected(Failure());
    }
  }

  Status Commit(std::span<const RecordWrite> writes) {
    const std::lock_guard lock(mutex_);
    LOCKSTEP_ASSIGN_OR_RETURN(const auto writing, LockOutRepairs(wal_path_));
    if (!Run("BEGIN IMMEDIATE")) {
      return Failure();
    }
    std::error_code no_size;
    const std::uintmax_t wal_bytes = std::filesystem::file_size(wal_path_, no_size);
    const auto last = LastLocked();
    Status done = last ? WriteLocked(writes, *last) : last.error();
    if (done.ok() && !Run("COMMIT")) {
      done = Failure();
    }
    if (!done.ok()) {
      Run("ROLLBACK");
    }
    if (done.code() == StatusCode::kIoError && last && !no_size) {
      TruncateWal(*last, wal_bytes);
    }
    return done;
  }

 private:
  // Removes what a failed commit has added: blocks that the device has refused can be unreadable
  // (lost_pages.h). The log had `bytes` at the commit `last`, so all its committed
  // frames lie before that offset unless another process has committed since.
  void TruncateWal(const StorePoint& last, std::uintmax_t bytes) {
    if (!Run("BEGIN IMMEDIATE")) {
      return;
    }
    std::error_code ignored;
    if (LastLocked() == last && std::filesystem::file_size(wal_path_, ignored) > bytes) {
      std::filesystem::resize_file(wal_path_, bytes, ignored);
    }
    Run("ROLLBACK");
  }

  bool Run(const char* sql) {
    return sqlite3_exec(database_, sql, nullptr, nullptr, nullptr) == SQLITE_OK;
  }
  bool Prepare(const char* sql, sqlite3_stmt*& statement) {
    return sqlite3_prepare_v3(database_, sql, -1, SQLITE_PREPARE_PERSISTENT, &statement, nullptr) ==
           SQLITE_OK;
  }
  [[nodiscard]] Status Failure() const {
    const int code = database_ == nullptr ? SQLITE_NOMEM : sqlite3_errcode(database_);
    const bool damaged = code == SQLITE_CORRUPT || code == SQLITE_NOTADB;
    return {damaged ? StatusCode::kCorruption : StatusCode::kIoError,
            path_ + ": " + (database_ == nullptr ? "no memory" : sqlite3_errmsg(database_))};
  }

  // Creates the file with a stricter mode than SQLite's default; SQLite's other files inherit it.
  // Never open an existing file here: closing it would release this process's SQLite locks on it,
  // and another process would then treat the write-ahead log as its own.
  [[nodiscard]] Status CreateFile() const {
    const FileDescriptor file(
        open(path_.c_str(), O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, S_IRUSR | S_IWUSR));
    if (!file.IsOpen()) {
      return errno == EEXIST ? Status::Ok() : IoError(path_, "open", errno);
    }
    return ChownToDirectoryOwner(file.get(), path_);
  }

  Status CheckFormat() {
    sqlite3_stmt* raw = nullptr;
    if (!Prepare("PRAGMA user_version", raw)) {
      return Failure();
    }
    std::uint64_t format = 0;
    {
      Statement statement(raw);
      if (statement.Step() == SQLITE_ROW) {
        format = statement.Number(0);
      }
    }
    sqlite3_finalize(raw);
    if (format > kFormat) {
      return {StatusCode::kUnimplemented, path_ + " has format " + std::to_string(format) +
                                              ": it was written by a newer version"};
    }
    return format == kFormat || Run("PRAGMA user_version=1") ? Status::Ok() : Failure();
  }

  Result<std::optional<StoredRecord>> ReadLocked(const std::string& name) {
    Statement statement(read_);
    switch (statement.Bind(name).Step()) {
      case SQLITE_ROW:
        return statement.Record();
      case SQLITE_DONE:
        return std::nullopt;
      default:
        return std::unexpected(Failure());
    }
  }

  Result<std::vector<StoredRecord>> ReadAll(Statement& statement) {
    std::vector<StoredRecord> records;
    int step = SQLITE_ROW;
    while ((step = statement.Step()) == SQLITE_ROW) {
      records.push_back(statement.Record());
    }
    if (step != SQLITE_DONE) {
      return std::unexpected(Failure());
    }
    return records;
  }

  Result<StorePoint> LastLocked() {
    Statement statement(last_);
    if (statement.Step() != SQLITE_ROW) {
      return std::unexpected(Failure());
    }
    return statement.Point();
  }

  Status WriteLocked(std::span<const RecordWrite> writes, const StorePoint& last) {
    std::uint64_t version = last.version;
    for (const RecordWrite& write : writes) {
      LOCKSTEP_ASSIGN_OR_RETURN(const auto known, ReadLocked(write.name));
      if ((known ? known->version : 0) != write.expected_version) {
        return {StatusCode::kAlreadyExists,
                write.name + " was changed meanwhile by another process"};
      }
      ++version;
      Statement statement(write.value ? write_ : delete_);
      statement.Bind(write.name);
      if (write.value) {
        statement.Bind(std::span<const std::byte>(*write.value)).Bind(version);
      }
      if (statement.Step() != SQLITE_DONE) {
        return Failure();
      }
    }
    if (version == last.version) {
      return Status::Ok();  // there was nothing to write
    }
    const std::uint64_t oldest = version - std::min(version, kKeptCommits);
    const bool recorded = Statement(add_commit_).Bind(version).Step() == SQLITE_DONE &&
                          Statement(prune_commits_).Bind(oldest).Step() == SQLITE_DONE;
    return recorded ? Status::Ok() : Failure();
  }

  const std::string path_;
  const std::string wal_path_ = path_ + "-wal";
  std::mutex mutex_;
  sqlite3* database_ = nullptr;
  sqlite3_stmt* read_ = nullptr;
  sqlite3_stmt* list_ = nullptr;
  sqlite3_stmt* changed_ = nullptr;
  sqlite3_stmt* last_ = nullptr;
  sqlite3_stmt* commit_ = nullptr;
  sqlite3_stmt* add_commit_ = nullptr;
  sqlite3_stmt* prune_commits_ = nullptr;
  sqlite3_stmt* write_ = nullptr;
  sqlite3_stmt* delete_ = nullptr;
};

SqliteStore::SqliteStore(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}

SqliteStore::~SqliteStore() = default;

Result<std::unique_ptr<SqliteStore>> SqliteStore::Open(const std::string& path) {
  auto impl = std::make_unique<Impl>(path);
  LOCKSTEP_RETURN_IF_ERROR(impl->Open());
  return std::unique_ptr<SqliteStore>(new SqliteStore(std::move(impl)));
}

Result<std::optional<StoredRecord>> SqliteStore::Read(const std::string& name) {
  return impl_->Read(name);
}
Result<std::vector<StoredRecord>> SqliteStore::List(const std::string& prefix,
                                                    const std::string& after, std::size_t limit) {
  return impl_->List(prefix, after, limit);
}
Result<ChangedRecords> SqliteStore::ListChanged(const std::string& prefix, std::uint64_t version,
                                                std::size_t limit) {
  return impl_->ListChanged(prefix, version, limit);
}
Result<StorePoint> SqliteStore::Last() { return impl_->Last(); }
Result<bool> SqliteStore::WasAt(const StorePoint& point) { return impl_->WasAt(point); }
Result<bool> SqliteStore::HasForgotten(std::uint64_t version) {
  const auto last = Last();
  return last ? Result<bool>(version + kKeptCommits <= last->version)
              : std::unexpected(last.error());
}

Status SqliteStore::Commit(std::span<const RecordWrite> writes) { return impl_->Commit(writes); }

}  // namespace lockstep
