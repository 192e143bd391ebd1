#include "recovery/backup/store/object_store.h"

#include <utility>

#include "recovery/backup/store/directory_store.h"
#include "recovery/backup/store/download_cache.h"
#include "recovery/backup/store/s3_store.h"
#include "recovery/backup/store/sealed_store.h"

namespace lockstep {
namespace {

Result<std::unique_ptr<ObjectStore>> OpenLocation(const StoreAccess& access) {
  const std::string& location = access.location;
  if (location.starts_with("s3://")) {
    LOCKSTEP_ASSIGN_OR_RETURN(auto store, OpenS3Store(access));
    return access.downloads.empty() ? std::move(store)
                                    : WithDownloadCache(std::move(store), access.downloads);
  }
  // A mistyped URL must not become a directory on this machine.
  if (location.empty() || location.substr(0, location.find('/')).contains(':')) {
    return Error(StatusCode::kInvalidArgument,
                 "'" + location + "' is neither a directory nor s3://BUCKET/PREFIX");
  }
  return OpenDirectoryStore(location);
}

}  // namespace

Result<std::unique_ptr<ObjectStore>> OpenObjectStore(const StoreAccess& access) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto store, OpenLocation(access));
  return WithEncryption(std::move(store), access.key_file);
}

}  // namespace lockstep
