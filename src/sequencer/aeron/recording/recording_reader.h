// Reads the entries of a cluster's log from the archive's files, without Aeron and without writing.
// The node may be running.
//
// Units: positions are Aeron's, without the log base.
// Threads: one per object.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/status.h"

namespace lockstep {

struct RecordedEntry {
  std::int64_t position;  // of its end
  std::int64_t timestamp_ns;
  std::span<const std::byte> logged;  // for EntryUnpacker; valid until the next call of Next
};

class RecordingReader {
 public:
  // `from` must be the end of a message. Only the log up to a committed position is final, so
  // `until` should be one: a later leader may replace the rest.
  [[nodiscard]] static Result<RecordingReader> Open(const std::string& archive,
                                                    std::int64_t recording, std::int64_t from,
                                                    std::int64_t until);

  // Joins fragments, and skips padding and Aeron's own messages. Returns nothing when no further
  // entry ends at or before `until`. kCorruption: a frame is missing or damaged. kNotFound: a file
  // was purged meanwhile. kIoError.
  [[nodiscard]] Result<std::optional<RecordedEntry>> Next();

 private:
  RecordingReader() = default;
  // The bytes at position_, valid until the next call.
  [[nodiscard]] Result<std::span<const std::byte>> Peek(std::size_t bytes);
  [[nodiscard]] Status Damaged() const;

  std::map<std::int64_t, std::string> files_;  // by first position
  std::string path_;                           // of the file in window_
  std::int64_t position_ = 0;
  std::int64_t until_ = 0;
  std::int64_t window_position_ = 0;
  std::vector<std::byte> window_;
  std::vector<std::byte> message_;
};

}  // namespace lockstep
