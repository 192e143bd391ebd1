#include "testing/launch/local_node.h"

#include <fcntl.h>
#include <sched.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/status.h"

namespace lockstep {
namespace {

// Runs in the child, so it may only make system calls.
void PrepareChild(pid_t parent, int output, int network) {
  // The child must die with its parent, however the parent exits.
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (getppid() != parent ||
      (network != LocalNode::kOwnNetwork && setns(network, CLONE_NEWNET) != 0)) {
    _exit(ChildProcess::kNoProgram);
  }
  setpgid(0, 0);  // Ctrl-C in the terminal must only reach the parent
  const int nothing = open("/dev/null", O_RDONLY);
  if (nothing >= 0) {
    dup2(nothing, STDIN_FILENO);
  }
  dup2(output, STDOUT_FILENO);
  dup2(output, STDERR_FILENO);
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, nullptr);
}

}  // namespace

Result<std::unique_ptr<LocalNode>> LocalNode::Start(std::string executable,
                                                    std::vector<std::string> arguments,
                                                    OnLine on_line, int network) {
  arguments.insert(arguments.begin(), std::move(executable));
  auto child = ChildProcess::Start(std::move(arguments), [parent = getpid(), network](int output) {
    PrepareChild(parent, output, network);
  });
  if (!child) {
    return std::unexpected(child.error());
  }
  return std::unique_ptr<LocalNode>(new LocalNode(std::move(*child), std::move(on_line)));
}

LocalNode::LocalNode(ChildProcess child, OnLine on_line)
    : child_(std::move(child)), on_line_(std::move(on_line)), reader_([this] {
        ReadOutput();
        output_ended_.store(true, std::memory_order_release);
      }) {}

void LocalNode::ReadOutput() const {
  const SystemClock clock;
  std::string text;
  std::array<char, 4'096> buffer{};
  for (;;) {
    const ssize_t count = read(child_.output(), buffer.data(), buffer.size());
    if (count < 0 && errno == EINTR) {
      continue;
    }
    if (count <= 0) {
      break;
    }
    const std::int64_t arrived_ns = clock.MonotonicNs();
    text.append(buffer.data(), static_cast<std::size_t>(count));
    std::size_t begin = 0;
    for (std::size_t end = text.find('\n'); end != std::string::npos;
         end = text.find('\n', begin)) {
      on_line_(arrived_ns, std::string_view(text).substr(begin, end - begin));
      begin = end + 1;
    }
    text.erase(0, begin);
  }
  if (!text.empty()) {
    on_line_(clock.MonotonicNs(), text);
  }
}

void LocalNode::Pause() {
  is_paused_ = true;
  child_.Signal(SIGSTOP);
  // Wait until the process has stopped. WNOWAIT leaves that report in place for a second Pause.
  siginfo_t report{};
  waitid(P_PID, static_cast<id_t>(child_.pid()), &report, WSTOPPED | WEXITED | WNOWAIT);
}

void LocalNode::Resume() {
  child_.Signal(SIGCONT);
  is_paused_ = false;
}

void LocalNode::RequestStop() const { child_.Signal(SIGTERM); }

LocalNode::~LocalNode() {
  Kill();
  reader_.join();
}

}  // namespace lockstep
