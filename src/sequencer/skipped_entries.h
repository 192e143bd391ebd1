// The log entries that an operator has skipped. Every reader of the log must leave them out.
//
// Shape: DATA/skipped-entries has one line per entry: its position and its timestamp. The timestamp
// spares another entry at the same position, in a log that has lost its end.
// Threads: one at a time. The file is replaced atomically, so others may read it meanwhile.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "base/status.h"

namespace lockstep {

class SkippedEntries {
 public:
  // Matches every timestamp.
  static constexpr std::int64_t kAnyTime = 0;

  // Empty if the directory has no such file. kCorruption, kIoError.
  [[nodiscard]] static Result<SkippedEntries> Read(const std::string& directory);
  // Durable on return. An empty list writes nothing.
  [[nodiscard]] Status Write(const std::string& directory) const;

  void Add(std::int64_t position, std::int64_t timestamp_ns) {
    entries_.push_back({.position = position, .timestamp_ns = timestamp_ns});
  }
  [[nodiscard]] bool Contains(std::int64_t position, std::int64_t timestamp_ns) const {
    return std::ranges::any_of(entries_, [&](const Entry& entry) {
      return entry.position == position &&
             (entry.timestamp_ns == timestamp_ns || entry.timestamp_ns == kAnyTime ||
              timestamp_ns == kAnyTime);
    });
  }

 private:
  struct Entry {
    std::int64_t position;
    std::int64_t timestamp_ns;
  };
  std::vector<Entry> entries_;
};

}  // namespace lockstep
