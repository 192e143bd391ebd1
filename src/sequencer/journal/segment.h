// The files of the log, named <first position, 20 digits>.log. Each has a fixed size of `bytes` and
// holds a header, frames, then zeros. Position P of the log is at offset P - base of the segment
// with base ≤ P < base + bytes. The base of the next segment is exactly base + bytes.
#pragma once

#include <atomic>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/os/posix_file.h"
#include "base/status.h"

namespace lockstep {

inline constexpr std::int64_t kSegmentHeaderBytes = 64;
inline constexpr std::string_view kSegmentEnding = ".log";
inline constexpr std::string_view kSegmentTemporaryEnding = ".log.tmp";

struct Segment {
  std::int64_t base = 0;
  std::int64_t bytes = 0;
  std::string path;
  FileDescriptor file;  // CreateSegment returns it open for writing; ListSegments returns it closed

  [[nodiscard]] std::int64_t FirstFrame() const { return base + kSegmentHeaderBytes; }
  [[nodiscard]] std::int64_t End() const { return base + bytes; }
};

// Creates a zero-filled segment under a temporary name, syncs it and renames it. The zeros are
// physically written, so that a later fdatasync has no metadata to write. They are written in small
// pieces, each synced, so that commits on the same disk do not wait long.
// kUnavailable: `stop` was set. An error leaves no file behind.
Result<Segment> CreateSegment(const std::string& directory, std::int64_t base, std::int64_t bytes,
                              std::int64_t created_ns, const std::atomic<bool>& stop);

// From now on, programs that know only rules 0 (protocol/rules.h) reject a log with this segment.
// The segment must come from ListSegments; it may be in use.
Status CloseToOlderPrograms(const Segment& segment);

// The segments in order, with their headers read. kCorruption: a header is bad, or a segment in the
// middle is missing.
Result<std::vector<Segment>> ListSegments(const std::string& directory);

// Removes all segments that end at or before `position`, oldest first.
Status RemoveSegmentsBefore(const std::string& directory, std::int64_t position);

}  // namespace lockstep
