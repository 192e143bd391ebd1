// Names the log entry that crashes the process, and skips that entry if the operator asks for it.
//
// Shape: DATA/aborted-at gets one line with the position for each crash during Apply. The file is
// removed once the state machine has passed those positions. Only the furthest entry in the file
// can be skipped, or an unreadable one: any other entry may have been acknowledged.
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
#include "sequencer/skipped_entries.h"
#include "sequencer/snapshot_store.h"

namespace lockstep {

class FatalEntry {
 public:
  static constexpr std::int64_t kNone = -1;

  // Starts recording aborts. `skip_entry` is the operator's setting, or kNone.
  [[nodiscard]] Status Watch(const std::string& directory, std::int64_t skip_entry,
                             WarningHandler report);
  // Also records faults such as SIGSEGV. Not for a process with a JVM, which turns them into aborts.
  static void WatchFaults();

  // kInvalidArgument: the setting names an entry that has neither crashed nor been skipped here.
  [[nodiscard]] Status CheckSetting() const;

  // Whether to leave the entry out; `entry` is empty if it is unreadable. A new skip is durable on
  // return. After an error, the caller must not apply this or any later entry.
  [[nodiscard]] Result<bool> Skips(std::int64_t position, std::int64_t timestamp_ns,
                                   std::span<const std::byte> entry);
  void Apply(StateMachine& state, std::int64_t position, std::int64_t timestamp_ns,
             std::span<const std::byte> entry);

 private:
  void Report(std::int64_t position, const char* what, std::span<const std::byte> entry) const;

  std::string directory_;
  std::string path_;
  WarningHandler report_;
  SkippedEntries skipped_;
  std::int64_t skip_entry_ = kNone;
  std::int64_t crashed_at_ = kNone;
  bool has_crashed_twice_ = false;
};

}  // namespace lockstep
