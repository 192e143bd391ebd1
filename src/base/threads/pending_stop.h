// Lets a slow startup notice that the process should stop.
#pragma once

#include <csignal>

namespace lockstep {

// Whether SIGTERM or SIGINT is pending. The process blocks these signals and handles them later.
[[nodiscard]] inline bool IsStopSignalPending() {
  sigset_t pending;
  sigemptyset(&pending);
  sigpending(&pending);
  return sigismember(&pending, SIGTERM) == 1 || sigismember(&pending, SIGINT) == 1;
}

}  // namespace lockstep
