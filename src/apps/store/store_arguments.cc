#include "apps/store/store_arguments.h"

#include <cstdio>

#include "apps/common/command_error.h"
#include "backup/store/directory_store.h"
#include "backup/store/s3_store.h"

namespace lockstep {

Result<std::unique_ptr<ObjectStore>> OpenBackupStore(const StoreArguments& arguments) {
  const std::string& location = arguments.location;
  if (location.starts_with("s3://")) {
    return OpenS3Store(location, arguments.s3_settings);
  }
  // A mistyped URL must not become a directory on this machine.
  if (location.empty() || location.substr(0, location.find('/')).contains(':')) {
    return Error(StatusCode::kInvalidArgument,
                 "'" + location + "' is neither a directory nor s3://BUCKET/PREFIX");
  }
  return OpenDirectoryStore(location);
}

int ReportStoreOutcome(const Status& status) {
  std::fflush(stdout);
  return status.ok() ? 0 : FailCommand("cluster", status);
}

}  // namespace lockstep
