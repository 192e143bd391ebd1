#include "sequencer/skip/fatal_entry.h"

#include <fcntl.h>
#include <signal.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <expected>
#include <fstream>
#include <string_view>
#include <utility>

#include "base/logging.h"
#include "base/os/build_id.h"
#include "base/os/data_directory.h"
#include "base/os/posix_file.h"
#include "lockstep_sbe/TimelineStep.h"
#include "lockstep_sbe/TimelineStepKind.h"
#include "protocol/entry.h"
#include "protocol/rules.h"
#include "protocol/text/text.h"
#include "protocol/timeline/timeline.h"

namespace lockstep {
namespace {

constexpr std::string_view kFirstWord = " first";

thread_local std::int64_t applying_position = FatalEntry::kNone;
thread_local const char* crash_record_path = nullptr;
thread_local ExecutedMark* applying_mark = nullptr;
thread_local bool is_applying_first = false;

std::uint32_t BuildThatWrote(std::span<const std::byte> entry) {
  const EntryReader reader(entry);
  return reader.IsEntry() ? static_cast<std::uint32_t>(reader.Header().bootId()) : 0;
}

// A leader logs a noted loss once, as its first command. A witness would repeat its own.
bool BeginsNotedTimeline(std::span<const std::byte> entry) {
  EntryReader reader(entry);
  const auto first = reader.IsEntry() ? reader.Next() : std::span<const std::byte>();
  if (first.size() < kMessageHeaderBytes + sbe::TimelineStep::sbeBlockLength() ||
      ReadMessageHeader(first).template_id != sbe::TimelineStep::sbeTemplateId()) {
    return false;
  }
  const auto step = Decode<sbe::TimelineStep>(first);
  return step.kindRaw() == sbe::TimelineStepKind::BEGIN &&
         step.cause() != std::to_underlying(TimelineCause::kWitness);
}

void OnCrash(int number) {
  if (applying_position != FatalEntry::kNone) {
    applying_mark->UndoBegin();
    constexpr std::size_t kMaxDigits = 20;
    std::array<char, kMaxDigits + kFirstWord.size() + 1> line{};
    char* end = std::to_chars(line.data(), line.data() + kMaxDigits, applying_position).ptr;
    char* last = is_applying_first ? std::ranges::copy(kFirstWord, end).out : end;
    *last = '\n';
    if (const int file = open(crash_record_path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
        file >= 0) {
      // The process is ending, so errors are ignored.
      [[maybe_unused]] const ssize_t written =
          write(file, line.data(), static_cast<std::size_t>(last + 1 - line.data()));
      fsync(file);
      close(file);
    }
    LogCrash("sequencer",
             {"the entry at position ", std::string_view(line.data(), end),
              " has stopped this process: see `skip_entry` in docs/operate/operations.md"});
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

std::uint64_t FatalEntry::BootId(std::uint64_t started_ns) {
  return (started_ns << 32U) | ShortBuildId();
}

Status FatalEntry::Watch(const std::string& directory, std::int64_t skip_entry,
                         WarningHandler report, std::int64_t halt_at_entry) {
  LOCKSTEP_ASSIGN_OR_RETURN(skipped_, SkippedEntries::Read(directory));
  directory_ = directory;
  path_ = data_part::kAbortedAt.In(directory);
  report_ = std::move(report);
  skip_entry_ = std::max(skip_entry, halt_at_entry);
  halts_ = skip_entry_ == halt_at_entry;
  build_ = ShortBuildId();
  std::ifstream lines(path_);
  std::string rest;
  for (std::int64_t position = 0; std::getline(lines >> position, rest);) {
    if (position >= crashed_at_) {
      has_crashed_twice_ = position == crashed_at_;
      has_crashed_at_first_ = rest == kFirstWord || (has_crashed_twice_ && has_crashed_at_first_);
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

std::int64_t FatalEntry::NewSkip() const {
  return skipped_.Contains(skip_entry_, SkippedEntries::kAnyTime) ? kNone : skip_entry_;
}

Status FatalEntry::Refuse(const std::string& why) const {
  return {StatusCode::kInvalidArgument, (halts_ ? "halt_at_entry = " : "skip_entry = ") +
                                            std::to_string(skip_entry_) + " is refused: " + why};
}

Status FatalEntry::CheckSetting() const {
  if (NewSkip() == kNone) {
    return Status::Ok();
  }
  if (skip_entry_ != crashed_at_) {
    return Refuse(crashed_at_ == kNone
                      ? "no entry is stopping this exchange"
                      : "the exchange stops at position " + std::to_string(crashed_at_));
  }
  return has_crashed_at_first_
             ? Status::Ok()
             : Refuse(
                   "the entry has crashed only on replay, so an earlier process may have "
                   "acknowledged it: start a version that executes it");
}

Status FatalEntry::CheckUnacknowledged(std::span<const std::byte> entry) const {
  if (skip_entry_ <= mark_.executed_to()) {
    return Refuse("this node has executed the entry before: start a version that executes it");
  }
  if (has_crashed_at_first_ || entry.empty()) {
    return Status::Ok();
  }
  if (BuildThatWrote(entry) != build_ || build_ == 0) {
    return Refuse(
        "another build wrote the entry, and may have acknowledged it: start the program "
        "that the leader ran then");
  }
  return Status::Ok();
}

Result<bool> FatalEntry::Skips(std::int64_t position, std::int64_t timestamp_ns,
                               std::span<const std::byte> entry, const StateMachine* state) {
  // No process has got beyond an entry that has always crashed.
  is_first_attempt_ = is_first_attempt_ || (position == crashed_at_ && has_crashed_at_first_);
  if (skipped_.Contains(position, timestamp_ns)) {
    Report(position, "is skipped, as before", entry);
    return true;
  }
  const bool is_fatal = position == crashed_at_ && has_crashed_at_first_;
  if (position == skip_entry_ && (is_fatal || position == NewSkip())) {
    LOCKSTEP_RETURN_IF_ERROR(CheckUnacknowledged(entry));
    if (BeginsNotedTimeline(entry)) {
      return std::unexpected(
          Refuse("the entry begins a timeline: start a version that executes it"));
    }
    if (halts_ && (state == nullptr || state->Rules().number < kRulesOfHaltingEntries)) {
      return std::unexpected(Refuse("it needs rules " + std::to_string(kRulesOfHaltingEntries)));
    }
    skipped_.Add(position, timestamp_ns, halts_);
    LOCKSTEP_RETURN_IF_ERROR(skipped_.Write(directory_));
    Report(position, "is skipped, as configured", entry);
    return true;
  }
  if (position == crashed_at_ && has_crashed_twice_) {
    Report(position,
           "has stopped this process twice, and is tried again; if it stops every node, see "
           "`skip_entry` in docs/operate/operations.md",
           entry);
  }
  return false;
}

bool FatalEntry::ApplyReplacement(StateMachine& state, std::int64_t position,
                                  std::int64_t timestamp_ns) {
  const auto replacement = skipped_.Replacement(position, timestamp_ns);
  if (!replacement || replacement->empty()) {
    return false;
  }
  Report(position, "halts all markets instead", {});
  Apply(state, position, timestamp_ns, *replacement);
  return true;
}

void FatalEntry::Apply(StateMachine& state, std::int64_t position, std::int64_t timestamp_ns,
                       std::span<const std::byte> entry) {
  crash_record_path = path_.c_str();
  is_applying_first = is_first_attempt_;
  applying_mark = &mark_;
  mark_.Begin(position);
  applying_position = position;
  state.Apply(position, timestamp_ns, entry);
  applying_position = kNone;
  mark_.End(position);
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
