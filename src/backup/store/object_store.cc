#include "backup/store/object_store.h"

#include "backup/store/directory_store.h"
#include "backup/store/s3_store.h"

namespace lockstep {

Result<std::unique_ptr<ObjectStore>> OpenObjectStore(const std::string& location,
                                                     const std::string& s3_settings) {
  if (location.starts_with("s3://")) {
    return OpenS3Store(location, s3_settings);
  }
  // A mistyped URL must not become a directory on this machine.
  if (location.empty() || location.substr(0, location.find('/')).contains(':')) {
    return Error(StatusCode::kInvalidArgument,
                 "'" + location + "' is neither a directory nor s3://BUCKET/PREFIX");
  }
  return OpenDirectoryStore(location);
}

}  // namespace lockstep
