// Shared by all commands that run a server: start it, print the ready line, and run until SIGTERM.
#pragma once

#include <csignal>
#include <cstdio>
#include <ctime>

#include "apps/common/stop_signals.h"
#include "base/exit_codes.h"
#include "base/logging.h"
#include "base/status.h"

namespace lockstep {

// Returns the exit code: 0 stopped, 1 failed, 2 invalid input. `name` prefixes error messages. Call
// this before any other thread starts.
template <class Server, class Config>
int ServeUntilStopped(const char* name, const Config& config) {
  const sigset_t stop_signals = BlockStopSignals();
  const auto server = Server::Start(config);
  if (!server) {
    LogError(name, "{}", server.error().message());
    return ExitCodeOf(server.error());
  }
  std::printf("%s\n", (*server)->ReadyLine().c_str());
  std::fflush(stdout);
  const timespec second = {1, 0};
  while (sigtimedwait(&stop_signals, nullptr, &second) < 0) {
    ReportSuppressedRepeats();
  }
  return 0;
}

}  // namespace lockstep
