// Lets a process wait for SIGTERM and SIGINT.
#pragma once

#include <csignal>

namespace lockstep {

// Call this before any thread starts. All threads then inherit the signal mask, so both signals
// stay pending until a thread waits for them. Also ignores SIGPIPE and SIGXFSZ, so that a closed
// connection or a file size limit (ulimit -f) only makes the write fail.
[[nodiscard]] inline sigset_t BlockStopSignals() {
  sigset_t stop_signals;
  sigemptyset(&stop_signals);
  sigaddset(&stop_signals, SIGTERM);
  sigaddset(&stop_signals, SIGINT);
  pthread_sigmask(SIG_BLOCK, &stop_signals, nullptr);
  std::signal(SIGPIPE, SIG_IGN);
  std::signal(SIGXFSZ, SIG_IGN);
  return stop_signals;
}

}  // namespace lockstep
