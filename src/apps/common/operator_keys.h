// The key that signs operators' commands, from a file or the environment.
#pragma once

#include <string>

#include "base/status.h"
#include "client/credentials.h"

namespace lockstep {

// `keys_file`: in the form of dev-keys.json; empty: uses LOCKSTEP_API_KEY and LOCKSTEP_API_SECRET.
// kInvalidArgument: neither exists.
[[nodiscard]] Result<Credentials> FindOperatorKey(const std::string& keys_file);

}  // namespace lockstep
