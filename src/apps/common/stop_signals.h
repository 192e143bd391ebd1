// Lets a process wait for SIGTERM and SIGINT.
#pragma once

#include <csignal>

namespace lockstep {

// Call this before any thread starts: all threads then inherit that both signals are blocked, and
// they stay pending until a thread waits for them. Also ignores SIGPIPE and SIGXFSZ: a closed
// connection or a limit on the size of files (ulimit -f) then only causes an error of the write.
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
