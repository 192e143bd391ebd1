#include "sequencer/aeron/fatal_entry.h"

#include <fcntl.h>
#include <signal.h>
#include <unistd.h>

#include <array>
#include <charconv>
#include <fstream>

#include "base/os/posix_file.h"

namespace lockstep {
namespace {

thread_local std::int64_t applying_position = FatalEntry::kNone;
int file = -1;

// The process is aborting, so write errors are ignored.
void OnAbort(int /*signal*/) {
  if (applying_position == FatalEntry::kNone) {
    return;
  }
  std::array<char, 24> line{};
  char* end = std::to_chars(line.data(), line.data() + line.size() - 1, applying_position).ptr;
  *end++ = '\n';
  [[maybe_unused]] const ssize_t ignored =
      write(file, line.data(), static_cast<std::size_t>(end - line.data()));
}

std::int64_t ReadSuspect(const std::string& path) {
  std::ifstream lines(path);
  std::int64_t last = FatalEntry::kNone;
  std::int64_t before = FatalEntry::kNone;
  for (std::int64_t position = 0; lines >> position;) {
    before = last;
    last = position;
  }
  return last == before ? last : FatalEntry::kNone;
}

}  // namespace

Result<std::int64_t> FatalEntry::Watch(const std::string& path) {
  const std::int64_t suspect = ReadSuspect(path);
  auto opened = OpenFile(path, O_WRONLY | O_CREAT | O_APPEND);
  if (!opened) {
    return std::unexpected(opened.error());
  }
  // Never closed, because the signal handler may need it at any time.
  file = fcntl(opened->get(), F_DUPFD_CLOEXEC, 0);
  struct sigaction action = {};
  action.sa_handler = OnAbort;
  // After the handler has returned, abort() terminates the process.
  action.sa_flags = static_cast<int>(SA_RESETHAND);
  sigaction(SIGABRT, &action, nullptr);
  return suspect;
}

void FatalEntry::Begin(std::int64_t position) { applying_position = position; }
void FatalEntry::End() { applying_position = kNone; }

}  // namespace lockstep
