// Reads a password, either typed without being shown or as the first line of a pipe. It is never on
// the command line, which other users can see.
#pragma once

#include <string>

#include "base/status.h"

namespace lockstep {

// kInvalidArgument: there was none, or the two typed passwords differ.
[[nodiscard]] Result<std::string> ReadNewPassword();

}  // namespace lockstep
