// An ObjectStore in an S3 bucket, through libcurl.
//
// A request is retried after a network error or a temporary server error.
#pragma once

#include <memory>

#include "base/status.h"
#include "recovery/backup/store/object_store.h"

namespace lockstep {

// Returns the errors of ReadS3Settings. Sends no request. The credentials are read again for each
// request, so they can be rotated in the file.
[[nodiscard]] Result<std::unique_ptr<ObjectStore>> OpenS3Store(const StoreAccess& access);

}  // namespace lockstep
