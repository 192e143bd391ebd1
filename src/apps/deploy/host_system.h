// Runs programs, and as root writes files for other users.
//
// Errors: kIoError names the command or the path.
// Threads: the main thread.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"

namespace lockstep::setup {

// Runs a program from the PATH without a shell, and waits for it. The program shares this process's
// output. Any exit code but 0 is an error.
[[nodiscard]] Status RunProgram(std::vector<std::string> command);

// Runs a script in `sh`. Returns what it printed on both outputs, also as the message of an error.
[[nodiscard]] Result<std::string> RunShell(const std::string& script);

// Replaces the file atomically, and creates missing parent directories. Other users never see the
// bytes unless `mode` allows it.
[[nodiscard]] Status PlaceFile(const std::string& path, std::string_view bytes, const char* owner,
                               unsigned mode);
// Creates the directory if it is missing, and makes it private to `owner`.
[[nodiscard]] Status PlaceDirectory(const std::string& path, const char* owner);
// Does nothing to a symbolic link or its target.
[[nodiscard]] Status SetAccess(const std::string& path, const char* owner, unsigned mode);

[[nodiscard]] bool PathExists(const std::string& path);

}  // namespace lockstep::setup
