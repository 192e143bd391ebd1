// Records which log entry this process was applying when it aborted, so that the next process can
// detect an entry that always crashes the node.
//
// Shape: the file DATA/aborted-at gets one line with the position each time a thread aborts while
// applying an entry. Aborts are failed assertions, uncaught exceptions and JVM crashes.
// Cost: two stores per entry, because a signal handler writes the file.
// Threads: Watch runs on the thread that starts the node, Begin and End on the engine thread. A
// process can watch only one file.
#pragma once

#include <cstdint>
#include <string>

#include "base/status.h"

namespace lockstep {

class FatalEntry {
 public:
  static constexpr std::int64_t kNone = -1;

  // Starts recording aborts in the file at `path`. Returns the position of the entry that caused
  // the last two aborts; kNone: their positions differ, or there were fewer than two.
  [[nodiscard]] static Result<std::int64_t> Watch(const std::string& path);

  static void Begin(std::int64_t position);
  static void End();
};

}  // namespace lockstep
