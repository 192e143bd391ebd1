// How far any process of this node has executed the log, in the file DATA/executed-to.
//
// Shape: the file is mapped, so it survives any end of the process, but not a power loss.
// Cost: two stores per entry, and a page fault after each write-back.
// Threads: one at a time, among all marks of a directory.
#pragma once

#include <algorithm>
#include <cstdint>
#include <memory>
#include <string>

#include "base/status.h"

namespace lockstep {

class ExecutedMark {
 public:
  // From now on the mark lives in the file, not in memory. Creates the file if necessary. kIoError.
  [[nodiscard]] Status Open(const std::string& directory);
  // `mount` must change whenever unsynced writes may be lost. After a change, and in a new file,
  // begun_to() rises to `log_end`, because any entry may have been executed.
  void NoteMount(std::uint64_t mount, std::int64_t log_end);

  void Begin(std::int64_t position) {
    begun_before_ = words_->begun;
    words_->begun = std::max(begun_before_, position);
  }
  void End(std::int64_t position) { words_->executed = std::max(executed_to(), position); }
  // For a signal handler: the entry has crashed, so this attempt has acknowledged nothing.
  void UndoBegin() { words_->begun = begun_before_; }

  [[nodiscard]] std::int64_t executed_to() const { return words_->executed; }
  // Entries up to here may have been executed.
  [[nodiscard]] std::int64_t begun_to() const { return words_->begun; }

 private:
  struct Words {
    std::int64_t executed;
    std::int64_t begun;
    std::uint64_t mount;
  };

  std::shared_ptr<volatile Words> words_ = std::make_shared<Words>();
  std::int64_t begun_before_ = 0;
};

}  // namespace lockstep
