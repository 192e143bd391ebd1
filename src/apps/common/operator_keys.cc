#include "apps/common/operator_keys.h"

#include <cstdlib>

#include "base/os/plain_text.h"

namespace lockstep {

Result<Credentials> FindOperatorKey(const std::string& keys_file) {
  if (!keys_file.empty()) {
    auto keys = ReadKeysFile(keys_file);
    if (!keys) {
      return std::unexpected(keys.error());
    }
    return keys->admin;
  }
  const char* const key = std::getenv("LOCKSTEP_API_KEY");
  const char* const secret = std::getenv("LOCKSTEP_API_SECRET");
  if (key == nullptr || secret == nullptr) {
    return Error(StatusCode::kInvalidArgument,
                 "pass --keys FILE, or set LOCKSTEP_API_KEY and LOCKSTEP_API_SECRET in the "
                 "environment");
  }
  // Strip the carriage return that ends each value when a shell reads a Windows .env file.
  return Credentials{.api_key = PlainLine(key), .api_secret = PlainLine(secret)};
}

}  // namespace lockstep
