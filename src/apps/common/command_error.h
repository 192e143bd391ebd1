// How a one-shot command reports to its user: "command: text" on stderr. Servers use base/logging.h.
#pragma once

#include <fmt/format.h>

#include <cstdio>
#include <string_view>

#include "base/exit_codes.h"
#include "base/status.h"

namespace lockstep {

inline void PrintError(std::string_view command, std::string_view text) {
  // fmt::print would throw if stderr is closed.
  std::fputs(fmt::format("{}: {}\n", command, text).c_str(), stderr);
}

// These print the error and return the exit code.
[[nodiscard]] inline int FailCommand(std::string_view command, std::string_view text,
                                     int exit_code = kExitFailed) {
  PrintError(command, text);
  return exit_code;
}
[[nodiscard]] inline int FailCommand(std::string_view command, const Status& error) {
  return FailCommand(command, error.message(), ExitCodeOf(error));
}

}  // namespace lockstep
