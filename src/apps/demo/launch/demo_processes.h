// The demo's child processes. Each runs a subcommand of this executable.
//
// Each child has its own session, so Ctrl-C reaches only the demo, which stops its children in the
// reverse order of their start. If the demo is killed, the kernel sends them SIGTERM.
// Errors: a message about a child ends with its last output.
// Threads: the main thread, because the kernel ties that signal to the thread that forked.
#pragma once

#include <sys/types.h>

#include <atomic>
#include <cstddef>
#include <deque>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"

namespace lockstep {

using DemoCommand = std::vector<std::string>;

struct DemoProcess {
  std::string name;  // its output is in NAME.log
  DemoCommand command;
  pid_t pid = -1;             // -1: it does not run
  int exit_code = 0;          // of its last run; 128 + the signal if it was killed
  std::size_t log_start = 0;  // where the output of its last run begins
};

class DemoProcesses {
 public:
  // `stop` ends every wait with kUnavailable, and must outlive this object.
  DemoProcesses(std::string directory, const std::atomic<bool>& stop);
  ~DemoProcesses() { StopAll(); }
  DemoProcesses(const DemoProcesses&) = delete;
  DemoProcesses& operator=(const DemoProcesses&) = delete;

  // Runs a command to its end, and returns its output. An exit code other than 0 is an error.
  [[nodiscard]] Result<std::string> Output(const DemoCommand& command, std::string_view input = {});
  [[nodiscard]] Status Run(const DemoCommand& command, std::string_view input = {});

  // Starts a process, or starts the stopped process of this name again. Does not wait.
  [[nodiscard]] Status Start(const std::string& name, const DemoCommand& command);
  // Waits until the process has printed a line that begins with "ready".
  [[nodiscard]] Status AwaitReady(const std::string& name);
  [[nodiscard]] Status StartAndAwait(const std::string& name, const DemoCommand& command);
  // Polls `is_done` for up to two minutes. The error then reads "gave up waiting for `what`".
  [[nodiscard]] Status Await(std::string_view what, const std::function<bool()>& is_done) const;

  // Returns a process that has exited by itself since the last call; null: there is none.
  [[nodiscard]] const DemoProcess* TakeExited();
  [[nodiscard]] Status ExitError(const DemoProcess& process) const;
  // Both wait until the process has gone. They do nothing if it does not run.
  void Kill(const std::string& name);
  void Stop(const std::string& name);
  void StopAll();

  // The process must have been started.
  [[nodiscard]] const DemoProcess& Get(const std::string& name);
  // The lines of the process's last run that contain `text`.
  [[nodiscard]] std::vector<std::string> LinesOf(const std::string& name, std::string_view text);

 private:
  [[nodiscard]] Result<pid_t> Spawn(DemoCommand command, int input, int output) const;
  [[nodiscard]] DemoProcess* Find(const std::string& name);
  [[nodiscard]] std::string LogPath(const DemoProcess& process) const;
  [[nodiscard]] std::string LogOf(const DemoProcess& process) const;

  const std::string program_;
  const std::string directory_;
  const std::atomic<bool>& stop_;
  std::deque<DemoProcess> processes_;
};

}  // namespace lockstep
