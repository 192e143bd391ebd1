// Reads a password from the terminal with echo off, or from the first line of a pipe. A password
// never goes on the command line, where other users could see it.
#pragma once

#include <string>

#include "base/status.h"

namespace lockstep {

// kInvalidArgument: the password is empty, or the two typed passwords differ.
[[nodiscard]] Result<std::string> ReadNewPassword();

}  // namespace lockstep
