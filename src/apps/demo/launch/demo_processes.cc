#include "apps/demo/launch/demo_processes.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <span>
#include <sstream>
#include <thread>
#include <utility>

#include "base/assert.h"
#include "base/exit_codes.h"
#include "base/os/posix_file.h"
#include "base/os/program_folder.h"
#include "base/os/text_file.h"

namespace lockstep {
namespace {

constexpr std::chrono::milliseconds kProcessPoll{20};
constexpr std::chrono::minutes kStartLimit{2};
constexpr std::chrono::seconds kStopLimit{30};
constexpr std::size_t kShownOutputBytes = 2'000;

// Returns whether the process has gone. `options`: WNOHANG, or 0 to wait for that.
bool Reap(DemoProcess& process, int options) {
  int status = 0;
  if (process.pid > 0 && TEMP_FAILURE_RETRY(waitpid(process.pid, &status, options)) != 0) {
    process.pid = -1;
    process.exit_code = WIFSIGNALED(status) ? 128 + WTERMSIG(status) : WEXITSTATUS(status);
  }
  return process.pid < 0;
}

}  // namespace

DemoProcesses::DemoProcesses(std::string directory, const std::atomic<bool>& stop)
    : program_(ProgramPath()), directory_(std::move(directory)), stop_(stop) {}

Result<pid_t> DemoProcesses::Spawn(DemoCommand command, int input, int output) const {
  command.insert(command.begin(), program_);
  std::vector<char*> arguments;
  for (std::string& word : command) {
    arguments.push_back(word.data());
  }
  arguments.push_back(nullptr);
  const pid_t parent = getpid();
  const pid_t child = fork();
  if (child == 0) {
    // Until the exec, this process has the demo's handler, which would swallow the signal.
    std::signal(SIGTERM, SIG_DFL);
    setsid();
    prctl(PR_SET_PDEATHSIG, SIGTERM);
    dup2(input, STDIN_FILENO);
    dup2(output, STDOUT_FILENO);
    dup2(output, STDERR_FILENO);
    if (getppid() == parent) {
      execv(arguments[0], arguments.data());
    }
    _exit(kExitCannotExecute);
  }
  if (child < 0) {
    return std::unexpected(IoError(program_, "fork", errno));
  }
  return child;
}

Result<std::string> DemoProcesses::Output(const DemoCommand& command, std::string_view input) {
  const FileDescriptor in(memfd_create("input", MFD_CLOEXEC));
  const FileDescriptor out(memfd_create("output", MFD_CLOEXEC));
  if (!in.IsOpen() || !out.IsOpen()) {
    return std::unexpected(IoError(program_, "memfd_create", errno));
  }
  LOCKSTEP_RETURN_IF_ERROR(WriteAt(in.get(), "input", std::as_bytes(std::span(input)), 0));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto pid, Spawn(command, in.get(), out.get()));
  DemoProcess process{.name = command.front(), .command = command, .pid = pid};
  Reap(process, 0);
  auto output = ReadWholeTextFile(fmt::format("/proc/self/fd/{}", out.get()));
  if (output && process.exit_code != 0) {
    return Error(StatusCode::kUnavailable, fmt::format("`lockstep {}` exited with {}:\n{}",
                                                       process.name, process.exit_code, *output));
  }
  return output;
}

Status DemoProcesses::Run(const DemoCommand& command, std::string_view input) {
  const auto output = Output(command, input);
  return output ? Status::Ok() : output.error();
}

Status DemoProcesses::Start(const std::string& name, const DemoCommand& command) {
  DemoProcess* process = Find(name);
  const int truncates = process == nullptr ? O_TRUNC : 0;
  if (process == nullptr) {
    process = &processes_.emplace_back(DemoProcess{.name = name, .command = {}});
  }
  LOCKSTEP_ASSERT(process->pid < 0);
  process->command = command;
  const auto nothing = OpenFile("/dev/null", O_RDONLY);
  const auto log = OpenFile(LogPath(*process), O_WRONLY | O_CREAT | O_APPEND | truncates);
  if (!nothing || !log) {
    return nothing ? log.error() : nothing.error();
  }
  process->log_start = static_cast<std::size_t>(FileBytes(log->get(), name).value_or(0));
  const auto pid = Spawn(command, nothing->get(), log->get());
  process->pid = pid.value_or(-1);
  return pid ? Status::Ok() : pid.error();
}

Status DemoProcesses::AwaitReady(const std::string& name) {
  const DemoProcess* exited = nullptr;
  LOCKSTEP_RETURN_IF_ERROR(Await("\"ready\" in " + LogPath(Get(name)), [&] {
    // A node waits for the others, so the exit of any process ends the wait.
    exited = TakeExited();
    return exited != nullptr || ("\n" + LogOf(Get(name))).contains("\nready");
  }));
  return exited == nullptr ? Status::Ok() : ExitError(*exited);
}

Status DemoProcesses::StartAndAwait(const std::string& name, const DemoCommand& command) {
  LOCKSTEP_RETURN_IF_ERROR(Start(name, command));
  return AwaitReady(name);
}

Status DemoProcesses::Await(std::string_view what, const std::function<bool()>& is_done) const {
  const auto end = std::chrono::steady_clock::now() + kStartLimit;
  while (!is_done()) {
    if (stop_.load() || std::chrono::steady_clock::now() > end) {
      return {StatusCode::kUnavailable, fmt::format("gave up waiting for {}", what)};
    }
    std::this_thread::sleep_for(kProcessPoll);
  }
  return Status::Ok();
}

const DemoProcess* DemoProcesses::TakeExited() {
  for (DemoProcess& process : processes_) {
    if (process.pid > 0 && Reap(process, WNOHANG)) {
      return &process;
    }
  }
  return nullptr;
}

Status DemoProcesses::ExitError(const DemoProcess& process) const {
  const std::string log = LogOf(process);
  return {StatusCode::kUnavailable,
          fmt::format("the process '{}' exited with {}; {} ends with:\n{}", process.name,
                      process.exit_code, LogPath(process),
                      log.substr(log.size() - std::min(log.size(), kShownOutputBytes)))};
}

void DemoProcesses::Kill(const std::string& name) {
  if (DemoProcess* const process = Find(name); process != nullptr && process->pid > 0) {
    kill(process->pid, SIGKILL);
    Reap(*process, 0);
  }
}

void DemoProcesses::Stop(const std::string& name) {
  DemoProcess* const process = Find(name);
  if (process == nullptr || process->pid < 0) {
    return;
  }
  kill(process->pid, SIGTERM);
  const auto end = std::chrono::steady_clock::now() + kStopLimit;
  while (!Reap(*process, WNOHANG) && std::chrono::steady_clock::now() < end) {
    std::this_thread::sleep_for(kProcessPoll);
  }
  Kill(name);
}

void DemoProcesses::StopAll() {
  for (auto process = processes_.rbegin(); process != processes_.rend(); ++process) {
    Stop(process->name);
  }
}

const DemoProcess& DemoProcesses::Get(const std::string& name) {
  const DemoProcess* const process = Find(name);
  LOCKSTEP_ASSERT(process != nullptr);
  return *process;
}

std::vector<std::string> DemoProcesses::LinesOf(const std::string& name, std::string_view text) {
  std::vector<std::string> lines;
  std::istringstream log(LogOf(Get(name)));
  for (std::string line; std::getline(log, line);) {
    if (line.contains(text)) {
      lines.push_back(line);
    }
  }
  return lines;
}

DemoProcess* DemoProcesses::Find(const std::string& name) {
  const auto found = std::ranges::find(processes_, name, &DemoProcess::name);
  return found == processes_.end() ? nullptr : &*found;
}

std::string DemoProcesses::LogPath(const DemoProcess& process) const {
  return directory_ + "/" + process.name + ".log";
}

std::string DemoProcesses::LogOf(const DemoProcess& process) const {
  const std::string log = ReadWholeTextFile(LogPath(process)).value_or("");
  return log.substr(std::min(process.log_start, log.size()));
}

}  // namespace lockstep
