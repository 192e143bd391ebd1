#include "node/recovery/restart.h"

#include <fcntl.h>
#include <sched.h>
#include <sys/resource.h>
#include <unistd.h>

#include <cerrno>
#include <charconv>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <string>
#include <system_error>
#include <vector>

#include "base/logging.h"

namespace lockstep {
namespace {

constexpr int kFirstOwnDescriptor = 3;

// Java's sockets lack FD_CLOEXEC, and would keep their ports across the exec.
void CloseDescriptorsOnExec() {
  std::error_code error;
  std::filesystem::directory_iterator entry("/proc/self/fd", error);
  for (; !error && entry != std::filesystem::directory_iterator(); entry.increment(error)) {
    const std::string name = entry->path().filename().string();
    int descriptor = -1;
    std::from_chars(name.data(), name.data() + name.size(), descriptor);
    if (descriptor >= kFirstOwnDescriptor) {
      fcntl(descriptor, F_SETFD, FD_CLOEXEC);
    }
  }
}

// The new process image inherits the calling thread's priority and affinity, so copy both from the
// main thread first.
void CopyMainThreadScheduling() {
  const pid_t first = getpid();
  cpu_set_t cores;
  if (sched_getaffinity(first, sizeof(cores), &cores) == 0) {
    sched_setaffinity(0, sizeof(cores), &cores);
  }
  setpriority(PRIO_PROCESS, 0, getpriority(PRIO_PROCESS, static_cast<id_t>(first)));
}

}  // namespace

void RestartProcess() {
  std::ifstream file("/proc/self/cmdline");
  std::vector<std::string> texts;
  for (std::string text; std::getline(file, text, '\0');) {
    texts.push_back(text);
  }
  std::vector<char*> arguments;
  arguments.reserve(texts.size() + 1);
  for (std::string& text : texts) {
    arguments.push_back(text.data());
  }
  arguments.push_back(nullptr);
  CopyMainThreadScheduling();
  CloseDescriptorsOnExec();
  std::fflush(nullptr);
  execv("/proc/self/exe", arguments.data());
  LogError("node", "restart failed: {}", std::generic_category().message(errno));
}

}  // namespace lockstep
