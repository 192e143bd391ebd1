// Names the log entry that crashes the process, and skips that entry if the operator asks for it.
//
// Shape: DATA/aborted-at gets one line with the position for each crash during Apply, and the word
// "first" if no process has tried the entry before. The file is removed once the state machine has
// passed those positions.
//
// A skipped entry must never have been acknowledged:
// - A standalone exchange knows that, because the first attempt and all later ones have crashed.
// - A node gets no entry until the members have agreed on the skip (members/skip_vote.h). It skips
//   only an entry that its own build wrote, because earlier releases keep no ExecutedMark.
// Cost: a few stores per entry, because a signal handler writes the file.
// Threads: Watch runs on the thread that starts the exchange, the rest on the engine thread or on a
// thread that stands in for it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>

#include "base/state_machine.h"
#include "base/status.h"
#include "sequencer/skip/executed_mark.h"
#include "sequencer/skip/skipped_entries.h"
#include "sequencer/snapshot_store.h"

namespace lockstep {

class FatalEntry {
 public:
  static constexpr std::int64_t kNone = -1;

  // Makes the boot id for this process's entries. Its lower 32 bits identify the build.
  [[nodiscard]] static std::uint64_t BootId(std::uint64_t started_ns);

  // Starts recording aborts. `skip_entry` and `halt_at_entry` are the operator's settings, or
  // kNone; the later position wins. `halt_at_entry` also replaces its entry with HaltingEntry().
  [[nodiscard]] Status Watch(const std::string& directory, std::int64_t skip_entry,
                             WarningHandler report, std::int64_t halt_at_entry = kNone);
  // Also records faults such as SIGSEGV. Not for use with a JVM, which turns them into aborts.
  static void WatchFaults();

  // For a standalone exchange. kInvalidArgument: the setting names an entry that has neither
  // crashed at its first attempt nor been skipped here.
  [[nodiscard]] Status CheckSetting() const;
  // The entry that the settings name, unless it has been skipped before; otherwise kNone.
  [[nodiscard]] std::int64_t NewSkip() const;
  // The error for a setting that cannot be obeyed.
  [[nodiscard]] Status Refuse(const std::string& why) const;
  // For a standalone exchange: no process has tried the entries that follow.
  void OnReplayEnd() { is_first_attempt_ = true; }
  // For a node, after Watch: records how far it executes the log.
  [[nodiscard]] Status KeepMark() { return mark_.Open(directory_); }

  // Whether to leave the entry out; `entry` is empty if it is unreadable. A new skip is durable on
  // return. After an error, the caller must not apply this or any later entry. A halt needs
  // `state`, for its rules number.
  [[nodiscard]] Result<bool> Skips(std::int64_t position, std::int64_t timestamp_ns,
                                   std::span<const std::byte> entry,
                                   const StateMachine* state = nullptr);
  // For a skipped entry. Returns false if nothing replaces it.
  bool ApplyReplacement(StateMachine& state, std::int64_t position, std::int64_t timestamp_ns);
  void Apply(StateMachine& state, std::int64_t position, std::int64_t timestamp_ns,
             std::span<const std::byte> entry);

 private:
  [[nodiscard]] Status CheckUnacknowledged(std::span<const std::byte> entry) const;
  void Report(std::int64_t position, const char* what, std::span<const std::byte> entry) const;

  std::string directory_;
  std::string path_;
  WarningHandler report_;
  SkippedEntries skipped_;
  std::int64_t skip_entry_ = kNone;
  std::int64_t crashed_at_ = kNone;
  ExecutedMark mark_;
  std::uint32_t build_ = 0;
  bool halts_ = false;
  bool has_crashed_twice_ = false;
  bool has_crashed_at_first_ = false;
  bool is_first_attempt_ = false;
};

}  // namespace lockstep
