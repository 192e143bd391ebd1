// A service stops on SIGTERM and SIGINT, and ignores other signals that would end it by accident.
#pragma once

#include <csignal>
#include <cstdlib>
#include <string>

namespace lockstep {

// Ignores the signals from a closed terminal, logrotate or a certificate hook, also in forked
// children. A closed connection or a file size limit (ulimit -f) then only makes the write fail.
// Call this before any thread starts.
inline void IgnorePassingSignals() {
  for (const int number : {SIGHUP, SIGUSR1, SIGUSR2, SIGALRM, SIGPIPE, SIGXFSZ}) {
    std::signal(number, SIG_IGN);
  }
  // Otherwise Java takes SIGUSR2 to suspend its threads, and crashes on one from outside.
  setenv("_JAVA_SR_SIGNUM", std::to_string(SIGRTMIN + 10).c_str(), 1);
}

// Includes IgnorePassingSignals. Call this before any thread starts. All threads then inherit the
// signal mask, so SIGTERM and SIGINT stay pending until a thread waits for them.
[[nodiscard]] inline sigset_t BlockStopSignals() {
  IgnorePassingSignals();
  sigset_t stop_signals;
  sigemptyset(&stop_signals);
  sigaddset(&stop_signals, SIGTERM);
  sigaddset(&stop_signals, SIGINT);
  pthread_sigmask(SIG_BLOCK, &stop_signals, nullptr);
  return stop_signals;
}

}  // namespace lockstep
