// Where an S3 store is, and the credentials for it. There is no default endpoint, and credentials
// come only from the environment or a file.
#pragma once

#include <string>

#include "base/status.h"

namespace lockstep {

struct S3Settings {
  std::string origin;       // scheme://host[:port]
  std::string bucket_path;  // "/bucket"; empty if the host names the bucket
  std::string prefix;       // empty, or ends with '/'
  std::string region;
  std::string access_key;
  std::string secret_key;
  std::string session_token;  // may be empty
  std::string ca_file;        // empty: the system's certificates
};

// `url` is s3://BUCKET[/PREFIX]. Reads the AWS_* variables from the NAME=value lines of `file`, or
// from the environment if `file` is empty. kInvalidArgument names what is missing or wrong.
[[nodiscard]] Result<S3Settings> ReadS3Settings(const std::string& url, const std::string& file);

}  // namespace lockstep
