// Shared by all commands that run a server: start it, print the ready line, and run until SIGTERM.
#pragma once

#include <csignal>
#include <cstdio>

#include "apps/common/stop_signals.h"
#include "base/status.h"

namespace lockstep {

// Returns the exit code: 0 stopped, 1 failed, 2 invalid input. `name` prefixes error messages. Call
// this before any other thread starts.
template <class Server, class Config>
int ServeUntilStopped(const char* name, const Config& config) {
  const sigset_t stop_signals = BlockStopSignals();
  const auto server = Server::Start(config);
  if (!server) {
    std::fprintf(stderr, "%s: %s\n", name, server.error().message().c_str());
    return server.error().code() == StatusCode::kInvalidArgument ? 2 : 1;
  }
  std::printf("%s\n", (*server)->ReadyLine().c_str());
  std::fflush(stdout);
  int signal = 0;
  sigwait(&stop_signals, &signal);
  return 0;
}

}  // namespace lockstep
