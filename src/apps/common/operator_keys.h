// Finds the key that signs operator commands, in a file or in the environment.
#pragma once

#include <string>

#include "base/status.h"
#include "client/credentials.h"

namespace lockstep {

// `keys_file` has the format of dev-keys.json, or holds the output of `lockstep auth key create`. If it
// is empty, the key comes from LOCKSTEP_API_KEY and LOCKSTEP_API_SECRET. kInvalidArgument: neither
// source exists.
[[nodiscard]] Result<Credentials> FindOperatorKey(const std::string& keys_file);

// From now on, this process reads the nodes' status with the file's key. Ignores an unreadable
// file.
void UseKeysForStatus(const std::string& keys_file);

}  // namespace lockstep
