// Signs S3 requests with AWS Signature Version 4.
//
// libcurl has an option for this, but its versions 8.14 to 8.18 sign an escaped '+' as a space.
// Threads: pure functions.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "recovery/backup/store/s3_settings.h"

namespace lockstep {

using S3Fields = std::map<std::string, std::string>;

// Sorted and escaped as the signature needs it, and so also valid in a URL.
[[nodiscard]] std::string S3QueryText(const S3Fields& parameters);

struct S3Message {
  std::string method;
  std::string path;            // starts with '/', and needs no escapes
  std::string query{};         // from S3QueryText
  S3Fields headers{};          // names in lower case
  std::string_view body = "";  // never null, or libcurl would read stdin
};

// Returns the message's headers plus the signature headers.
[[nodiscard]] S3Fields SignedS3Headers(const S3Message& message, const S3Settings& settings,
                                       std::int64_t unix_seconds);

}  // namespace lockstep
