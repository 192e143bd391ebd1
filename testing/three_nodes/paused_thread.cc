#include "testing/three_nodes/paused_thread.h"

#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <string>
#include <thread>

namespace lockstep::testing_system {
namespace {

pid_t FindThread(pid_t process, std::string_view name) {
  for (const auto& task :
       std::filesystem::directory_iterator("/proc/" + std::to_string(process) + "/task")) {
    std::string found;
    std::getline(std::ifstream(task.path() / "comm"), found);
    if (found == name) {
      return std::stoi(task.path().filename());
    }
  }
  return 0;
}

bool IsAsleep(pid_t thread) {
  std::int64_t call = -1;
  std::ifstream("/proc/" + std::to_string(thread) + "/syscall") >> call;
  return call == SYS_futex;
}

}  // namespace

PausedThread::PausedThread(pid_t process, std::string_view name) {
  const pid_t thread = FindThread(process, name);
  while (thread > 0 && ptrace(PTRACE_SEIZE, thread, nullptr, nullptr) == 0) {
    int status = 0;
    ptrace(PTRACE_INTERRUPT, thread, nullptr, nullptr);
    waitpid(thread, &status, __WALL);
    const bool is_interrupted = status >> 16 == PTRACE_EVENT_STOP;
    if (is_interrupted && IsAsleep(thread)) {
      thread_ = thread;
      return;
    }
    // The JVM uses signals, so one that has stopped the thread must be passed on.
    const std::intptr_t signal = is_interrupted ? 0 : WSTOPSIG(status);
    ptrace(PTRACE_DETACH, thread, nullptr, signal);
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
}

PausedThread::~PausedThread() {
  if (is_paused()) {
    ptrace(PTRACE_DETACH, thread_, nullptr, nullptr);
  }
}

}  // namespace lockstep::testing_system
