// An ObjectStore in an S3 bucket, with path-style requests and Signature Version 4.
//
// A request is retried for some seconds after a network error or a temporary server error.
#pragma once

#include <memory>
#include <string>

#include "backup/store/object_store.h"
#include "base/status.h"

namespace lockstep {

// Takes the arguments of ReadS3Settings and returns its errors. Sends no request. The credentials
// are read again for each request, so they can be rotated in the file.
[[nodiscard]] Result<std::unique_ptr<ObjectStore>> OpenS3Store(const std::string& url,
                                                               const std::string& settings_file);

}  // namespace lockstep
