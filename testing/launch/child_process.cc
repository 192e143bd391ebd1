#include "testing/launch/child_process.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <ctime>
#include <utility>

#include "base/clock.h"
#include "base/time_units.h"

namespace lockstep {

Result<ChildProcess> ChildProcess::Start(std::vector<std::string> arguments,
                                         const std::function<void(int output)>& prepare) {
  std::vector<char*> pointers;
  pointers.reserve(arguments.size() + 1);
  for (std::string& argument : arguments) {
    pointers.push_back(argument.data());
  }
  pointers.push_back(nullptr);
  std::array<int, 2> pipe_ends{};
  if (pipe2(pipe_ends.data(), O_CLOEXEC) != 0) {
    return Error(StatusCode::kIoError, std::string("pipe: ") + std::strerror(errno));
  }
  FileDescriptor read_end(pipe_ends[0]);
  const FileDescriptor write_end(pipe_ends[1]);
  const pid_t pid = fork();
  if (pid == 0) {
    prepare(write_end.get());
    execvp(pointers[0], pointers.data());
    _exit(kNoProgram);
  }
  if (pid < 0) {
    return Error(StatusCode::kIoError, std::string("fork: ") + std::strerror(errno));
  }
  return ChildProcess(pid, std::move(read_end));
}

ChildProcess::ChildProcess(ChildProcess&& other) noexcept
    : pid_(std::exchange(other.pid_, -1)),
      output_(std::move(other.output_)),
      exit_code_(other.exit_code_) {}

void ChildProcess::Signal(int signal) const {
  if (pid_ > 0) {
    kill(pid_, signal);
  }
}

Result<int> ChildProcess::AwaitExit(std::int64_t timeout_ms) {
  const SystemClock clock;
  const std::int64_t deadline_ns = clock.MonotonicNs() + timeout_ms * kNsPerMs;
  while (pid_ > 0) {
    int status = 0;
    if (waitpid(pid_, &status, WNOHANG) == pid_) {
      pid_ = -1;
      exit_code_ = WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
      break;
    }
    if (clock.MonotonicNs() > deadline_ns) {
      return Error(StatusCode::kUnavailable, "the process is still running");
    }
    const timespec pause = {0, kNsPerMs};
    nanosleep(&pause, nullptr);
  }
  return exit_code_;
}

void ChildProcess::Kill() {
  if (pid_ > 0) {
    kill(pid_, SIGKILL);
    waitpid(pid_, nullptr, 0);
    pid_ = -1;
    exit_code_ = 128 + SIGKILL;
  }
}

}  // namespace lockstep
