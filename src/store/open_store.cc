#include "store/open_store.h"

#include <filesystem>
#include <system_error>

#include "store/directory_contents.h"
#include "store/sqlite_store.h"

namespace lockstep {
namespace {

// Treat errors other than "no such file" as an existing file: the store's own Open reports them.
bool Exists(const std::string& path) {
  std::error_code error;
  const auto type = std::filesystem::status(path, error).type();
  return type != std::filesystem::file_type::not_found;
}

Status LostStoreError(const std::string& what, const std::string& evidence) {
  return {
      StatusCode::kNotFound,
      what + ", but " + evidence +
          ". Restore the records from a backup; or, to continue without them, start once with " +
          kBeginAnewOption};
}

Status CheckFile(const StoreLocation& location) {
  // Check the inventory before the store, because another process may be creating both.
  const bool is_listed = IsListedInContents(location.directory, location.file);
  const std::string later = location.directory + "/" + location.later_file;
  if (!is_listed && (location.later_file.empty() || !Exists(later))) {
    return Status::Ok();
  }
  const std::string path = location.directory + "/" + location.file;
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

}  // namespace

Result<std::unique_ptr<RecordStore>> OpenRecordStore(const StoreLocation& location,
                                                     const Clock& clock) {
  if (!location.etcd.members.empty()) {
    auto store = std::make_unique<EtcdStore>(location.etcd, clock);
    LOCKSTEP_RETURN_IF_ERROR(location.begin_anew ? Status::Ok() : CheckEtcd(location, *store));
    return store;
  }
  LOCKSTEP_RETURN_IF_ERROR(location.begin_anew ? Status::Ok() : CheckFile(location));
  return SqliteStore::Open(location.directory + "/" + location.file);
}

Status RegisterRecordStore(const StoreLocation& location, RecordStore& store) {
  if (!location.etcd.members.empty()) {
    const auto last = store.Last();
    if (!last || last->version == 0) {
      return last ? Status::Ok() : last.error();
    }
  }
  return AddToContents(location.directory, location.file);
}

}  // namespace lockstep
