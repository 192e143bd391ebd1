#include "services/store/open_store.h"

#include <filesystem>
#include <system_error>
#include <utility>
#include <vector>

#include "auth/crypto/master_key.h"
#include "base/os/posix_file.h"
#include "services/store/directory_contents.h"
#include "services/store/record_messages.h"
#include "services/store/sqlite_store.h"
#include "services/store/store_move.h"

namespace lockstep {
namespace {

// Treat errors other than "no such file" as an existing file: the store's own Open reports them.
bool Exists(const std::string& path) {
  std::error_code error;
  const auto type = std::filesystem::status(path, error).type();
  return type != std::filesystem::file_type::not_found;
}

std::string StoreFileOf(const StoreLocation& location) {
  return location.directory + "/" + location.file;
}
std::string MovedFileOf(const StoreLocation& location) { return StoreFileOf(location) + ".moved"; }
std::string FirstRecordsOf(const StoreLocation& location) {
  return location.directory + "/" + kFirstRecordsFile;
}
// The inventory's line for a store in the log.
std::string LogLineOf(const StoreLocation& location) { return location.file + "@log"; }

bool HasUsedLog(const StoreLocation& location) {
  return IsListedInContents(location.directory, LogLineOf(location));
}
bool HasUsedOtherStore(const StoreLocation& location) {
  return Exists(StoreFileOf(location)) || IsListedInContents(location.directory, location.file);
}

Status LostStoreError(const std::string& what, const std::string& evidence) {
  return {
      StatusCode::kNotFound,
      what + ", but " + evidence +
          ". Restore the records from a backup; or, to continue without them, start once with " +
          kBeginAnewOption};
}

Status CheckFile(const StoreLocation& location) {
  if (!Exists(StoreFileOf(location)) &&
      (HasUsedLog(location) || Exists(MovedFileOf(location)) || Exists(FirstRecordsOf(location)))) {
    return {StatusCode::kNotFound,
            location.directory +
                " does not hold this service's records: name their store with "
                "--home and --home-secret, --etcd, or [auth] store (docs/operate/auth.md)"};
  }
  // Check the inventory before the store, because another process may be creating both.
  const bool is_listed = IsListedInContents(location.directory, location.file);
  const std::string later = location.directory + "/" + location.later_file;
  if (!is_listed && (location.later_file.empty() || !Exists(later))) {
    return Status::Ok();
  }
  const std::string path = StoreFileOf(location);
  std::error_code error;
  const bool exists = Exists(path);
  if (exists && (std::filesystem::file_size(path, error) != 0 || error)) {
    return Status::Ok();
  }
  return LostStoreError(path + (exists ? " is empty" : " is missing"),
                        is_listed ? location.directory + "/contents says that it was there"
                                  : later + " exists, which is created after it");
}

Status CheckEtcd(const StoreLocation& location, RecordStore& store) {
  if (!IsListedInContents(location.directory, location.file)) {
    return Status::Ok();
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto last, store.Last());
  return last.version != 0
             ? Status::Ok()
             : LostStoreError("etcd has no records under " + location.etcd.prefix,
                              location.directory + "/contents says that this service had some");
}

// One commit, so that exactly one of several hosts imports its file.
Status ImportFirstRecords(const std::string& path, RecordStore& log) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto file, SqliteStore::Open(path));
  LOCKSTEP_ASSIGN_OR_RETURN(auto records, file->List("", "", RecordStore::kMaxWrites + 1));
  if (records.empty() || records.size() > RecordStore::kMaxWrites) {
    return {StatusCode::kCorruption, path + " has no records, or too many for one commit"};
  }
  std::vector<RecordWrite> writes;
  writes.reserve(records.size());
  for (StoredRecord& record : records) {
    writes.push_back({.name = std::move(record.name), .value = std::move(record.value)});
  }
  const Status committed = log.Commit(writes);
  return committed.code() == StatusCode::kAlreadyExists ? Status::Ok() : committed;
}

Status CheckLog(const StoreLocation& location, RecordStore& log) {
  // Check the inventory first, because another thread may be filling both.
  const bool has_used_log = HasUsedLog(location);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto last, log.Last());
  if (last.version != 0) {
    return Status::Ok();
  }
  if (!location.begin_anew && (has_used_log || HasUsedOtherStore(location))) {
    return LostStoreError(
        "the home cluster's log has no records of this service",
        location.directory + (has_used_log ? "/contents says that it had some"
                                           : " has used another store, which `move-store` moves"));
  }
  return Exists(FirstRecordsOf(location)) ? ImportFirstRecords(FirstRecordsOf(location), log)
                                          : Status::Ok();
}

Result<std::unique_ptr<RecordStore>> OpenBackend(const StoreLocation& location,
                                                 const Clock& clock) {
  if (location.IsFile()) {
    return SqliteStore::Open(StoreFileOf(location));
  }
  if (!location.log.IsUsed()) {
    return std::make_unique<EtcdStore>(location.etcd, clock);
  }
  if (!location.etcd.members.empty() || location.log.secret_file.empty()) {
    return Error(StatusCode::kInvalidArgument, "--home needs --home-secret, and excludes --etcd");
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto secret, MasterKey::LoadShared(location.log.secret_file));
  return std::make_unique<LogStore>(location.log, RecordSecret(secret), clock);
}

}  // namespace

Result<std::unique_ptr<RecordStore>> OpenRecordStore(const StoreLocation& location,
                                                     const Clock& clock,
                                                     ActiveStore::Preparation prepare_log) {
  if (location.IsFile() && !location.begin_anew) {
    LOCKSTEP_RETURN_IF_ERROR(CheckFile(location));
  }
  LOCKSTEP_ASSIGN_OR_RETURN(auto backend, OpenBackend(location, clock));
  if (!location.etcd.members.empty() && !location.begin_anew) {
    LOCKSTEP_RETURN_IF_ERROR(CheckEtcd(location, *backend));
  }
  const auto prepare = [location, then = std::move(prepare_log)](RecordStore& store) -> Status {
    if (!location.log.IsUsed()) {
      return Status::Ok();
    }
    LOCKSTEP_RETURN_IF_ERROR(CheckLog(location, store));
    return then ? then(store) : Status::Ok();
  };
  return std::make_unique<ActiveStore>(std::move(backend), prepare, clock);
}

bool MayBeNewStore(const StoreLocation& location, const Clock& clock) {
  if (HasUsedLog(location) || HasUsedOtherStore(location) || Exists(FirstRecordsOf(location))) {
    return false;
  }
  const auto log = OpenBackend(location, clock);
  return log && (*log)->Last().value_or(StorePoint()).version == 0;
}

Result<std::size_t> MoveStore(const StoreLocation& source, const StoreLocation& target,
                              const Clock& clock) {
  if (source.IsFile() && target.IsFile()) {
    return Error(
        StatusCode::kInvalidArgument,
        "name the target with --home or --etcd, or the source with --from-home or --from-etcd");
  }
  const bool has_file = source.IsFile() && Exists(StoreFileOf(source));
  if (source.IsFile() && !has_file && !Exists(MovedFileOf(source))) {
    return Error(StatusCode::kNotFound, StoreFileOf(source) + " is missing");
  }
  StoreLocation found = source;
  found.file += has_file ? "" : ".moved";
  LOCKSTEP_ASSIGN_OR_RETURN(auto from, OpenBackend(found, clock));
  // An unreachable source must not leave an empty file, which the service would accept.
  LOCKSTEP_ASSIGN_OR_RETURN(const auto last, from->Last());
  if (last.version == 0) {
    return Error(StatusCode::kInvalidArgument, "the source has no records");
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto to, OpenBackend(target, clock));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto count, MoveRecords(*from, *to, target.sign_of_use));
  LOCKSTEP_RETURN_IF_ERROR(RegisterRecordStore(target, *to));
  from.reset();
  if (has_file) {
    LOCKSTEP_RETURN_IF_ERROR(RenameFile(StoreFileOf(source), MovedFileOf(source)));
    LOCKSTEP_RETURN_IF_ERROR(SyncDirectory(source.directory));
  }
  return count;
}

Status RegisterRecordStore(const StoreLocation& location, RecordStore& store) {
  if (!location.IsFile()) {
    const auto last = store.Last();
    if (!last || last->version == 0) {
      return last ? Status::Ok() : last.error();
    }
  }
  return AddToContents(location.directory,
                       location.log.IsUsed() ? LogLineOf(location) : location.file);
}

}  // namespace lockstep
