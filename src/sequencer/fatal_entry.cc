#include "sequencer/fatal_entry.h"

#include <fcntl.h>
#include <signal.h>
#include <unistd.h>

#include <array>
#include <charconv>
#include <fstream>
#include <string_view>
#include <utility>

#include "base/os/posix_file.h"
#include "protocol/entry.h"
#include "protocol/text/text.h"

namespace lockstep {
namespace {

thread_local std::int64_t applying_position = FatalEntry::kNone;
thread_local const char* crash_record_path = nullptr;

// The process is ending, so write errors are ignored.
void WriteInCrash(int file, std::string_view text) {
  [[maybe_unused]] const ssize_t ignored = write(file, text.data(), text.size());
}

void OnCrash(int number) {
  if (applying_position != FatalEntry::kNone) {
    std::array<char, 24> line{};
    char* end = std::to_chars(line.data(), line.data() + line.size() - 1, applying_position).ptr;
    *end = '\n';
    if (const int file = open(crash_record_path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
        file >= 0) {
      WriteInCrash(file, {line.data(), end + 1});
      close(file);
    }
    WriteInCrash(STDERR_FILENO, "the entry at position ");
    WriteInCrash(STDERR_FILENO, {line.data(), end});
    WriteInCrash(STDERR_FILENO,
                 " has stopped this process: see `skip_entry` in docs/operations.md\n");
  }
  raise(number);  // the default action is back in place
}

// Keeps an existing handler, such as a sanitizer's.
void CatchCrash(int number) {
  struct sigaction action = {};
  sigaction(number, nullptr, &action);
  if (action.sa_handler == SIG_DFL || action.sa_handler == SIG_IGN) {
    action.sa_handler = OnCrash;
    action.sa_flags = static_cast<int>(SA_RESETHAND);
    sigaction(number, &action, nullptr);
  }
}

}  // namespace

Status FatalEntry::Watch(const std::string& directory, std::int64_t skip_entry,
                         WarningHandler report) {
  auto skipped = SkippedEntries::Read(directory);
  if (!skipped) {
    return skipped.error();
  }
  skipped_ = std::move(*skipped);
  directory_ = directory;
  path_ = directory + "/aborted-at";
  report_ = std::move(report);
  skip_entry_ = skip_entry;
  std::ifstream lines(path_);
  for (std::int64_t position = 0; lines >> position;) {
    if (position >= crashed_at_) {
      has_crashed_twice_ = position == crashed_at_;
      crashed_at_ = position;
    }
  }
  CatchCrash(SIGABRT);
  return Status::Ok();
}

void FatalEntry::WatchFaults() {
  for (const int number : {SIGSEGV, SIGBUS, SIGFPE, SIGILL}) {
    CatchCrash(number);
  }
}

Status FatalEntry::CheckSetting() const {
  if (skip_entry_ == kNone || skip_entry_ == crashed_at_ ||
      skipped_.Contains(skip_entry_, SkippedEntries::kAnyTime)) {
    return Status::Ok();
  }
  return {
      StatusCode::kInvalidArgument,
      "skip_entry = " + std::to_string(skip_entry_) + " is refused: " +
          (crashed_at_ == kNone ? "no entry is stopping this exchange"
                                : "the exchange stops at position " + std::to_string(crashed_at_))};
}

Result<bool> FatalEntry::Skips(std::int64_t position, std::int64_t timestamp_ns,
                               std::span<const std::byte> entry) {
  if (skipped_.Contains(position, timestamp_ns)) {
    Report(position, "is skipped, as before", entry);
    return true;
  }
  if (position == skip_entry_ && (position == crashed_at_ || entry.empty())) {
    skipped_.Add(position, timestamp_ns);
    LOCKSTEP_RETURN_IF_ERROR(skipped_.Write(directory_));
    Report(position, "is skipped, as configured", entry);
    return true;
  }
  if (position == skip_entry_) {
    Report(position, "has not stopped this process yet, so it is tried despite `skip_entry`",
           entry);
  } else if (position == crashed_at_ && has_crashed_twice_) {
    Report(position,
           "has stopped this process twice, and is tried again; if it stops every node, see "
           "`skip_entry` in docs/operations.md",
           entry);
  }
  return false;
}

void FatalEntry::Apply(StateMachine& state, std::int64_t position, std::int64_t timestamp_ns,
                       std::span<const std::byte> entry) {
  crash_record_path = path_.c_str();
  applying_position = position;
  state.Apply(position, timestamp_ns, entry);
  applying_position = kNone;
  if (crashed_at_ != kNone && position >= crashed_at_) [[unlikely]] {
    crashed_at_ = kNone;
    Status removed = RemoveFile(path_);
    removed = removed.ok() ? SyncDirectory(directory_) : removed;
    if (!removed.ok()) {
      report_(removed.message());
    }
  }
}

void FatalEntry::Report(std::int64_t position, const char* what,
                        std::span<const std::byte> entry) const {
  report_("the entry at position " + std::to_string(position) + " " + what);
  EntryReader reader(entry);
  if (reader.IsEntry()) {
    for (auto command = reader.Next(); !command.empty(); command = reader.Next()) {
      report_("… it contains the command " + ToText(command));
    }
  }
}

}  // namespace lockstep
