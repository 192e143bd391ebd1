#include "node/recovery/restart.h"

#include <fcntl.h>
#include <sched.h>
#include <sys/resource.h>
#include <unistd.h>

#include <cerrno>
#include <charconv>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string>
#include <string_view>
#include <system_error>
#include <vector>

#include "base/exit_codes.h"
#include "base/logging.h"
#include "net/client/resolve.h"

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

std::vector<std::string> OwnArguments() {
  std::ifstream file("/proc/self/cmdline");
  std::vector<std::string> texts;
  for (std::string text; std::getline(file, text, '\0');) {
    texts.push_back(text);
  }
  return texts;
}

std::vector<std::string> EnvironmentWithKnownNames() {
  const std::string prefix = std::string(kKnownNamesVariable) + "=";
  std::vector<std::string> texts = {prefix + KnownNamesText()};
  for (char** entry = environ; *entry != nullptr; ++entry) {
    if (!std::string_view(*entry).starts_with(prefix)) {
      texts.emplace_back(*entry);
    }
  }
  return texts;
}

std::vector<char*> NullTerminated(std::vector<std::string>& texts) {
  std::vector<char*> pointers;
  pointers.reserve(texts.size() + 1);
  for (std::string& text : texts) {
    pointers.push_back(text.data());
  }
  pointers.push_back(nullptr);
  return pointers;
}

}  // namespace

void RestartProcess() {
  std::vector<std::string> arguments = OwnArguments();
  std::vector<std::string> environment = EnvironmentWithKnownNames();
  CopyMainThreadScheduling();
  CloseDescriptorsOnExec();
  std::fflush(nullptr);
  execve("/proc/self/exe", NullTerminated(arguments).data(), NullTerminated(environment).data());
  LogError("node", "restart failed: {}", std::generic_category().message(errno));
}

void RestartForHistory(const Status& problem) {
  LogError("history", "restarting to record the missing rows from the log: {}", problem.message());
  RestartProcess();
  std::_Exit(kExitFailed);
}

}  // namespace lockstep
