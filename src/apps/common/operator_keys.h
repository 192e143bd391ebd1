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

// Makes the file's key the one with which this process reads the nodes' status, if the file can be
// read.
void UseKeysForStatus(const std::string& keys_file);

}  // namespace lockstep
