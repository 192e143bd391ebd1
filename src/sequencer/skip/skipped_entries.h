// The log entries that an operator has skipped. Every reader of the log must leave them out,
// or apply the halting entry in their place.
//
// Shape: DATA/skipped-entries has one line per entry: its position, its timestamp, and the word
// "halt" if the halting entry replaces it. The timestamp keeps another entry from being skipped
// when a log has lost its end and reuses the position.
// Threads: one at a time. The file is replaced atomically, so others may read it meanwhile.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/status.h"

namespace lockstep {

class SkippedEntries {
 public:
  struct Entry {
    std::int64_t position;
    std::int64_t timestamp_ns;
    bool halts;
  };

  // Matches every timestamp.
  static constexpr std::int64_t kAnyTime = 0;

  // Empty if the directory has no such file. kCorruption, kIoError.
  [[nodiscard]] static Result<SkippedEntries> Read(const std::string& directory);
  // Durable on return. An empty list writes nothing.
  [[nodiscard]] Status Write(const std::string& directory) const;

  void Add(std::int64_t position, std::int64_t timestamp_ns, bool halts = false) {
    entries_.push_back({.position = position, .timestamp_ns = timestamp_ns, .halts = halts});
  }
  [[nodiscard]] bool Contains(std::int64_t position, std::int64_t timestamp_ns) const {
    return Replacement(position, timestamp_ns).has_value();
  }
  // What to apply instead of a skipped entry: the halting entry, or nothing if the span is empty.
  // Has no value if the entry is not skipped.
  [[nodiscard]] std::optional<std::span<const std::byte>> Replacement(
      std::int64_t position, std::int64_t timestamp_ns) const;
  [[nodiscard]] const std::vector<Entry>& entries() const { return entries_; }

 private:
  std::vector<Entry> entries_;
};

}  // namespace lockstep
