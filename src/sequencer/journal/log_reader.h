// Reads a log from a position to its end, and decides whether the end is a torn tail or a loss of
// acknowledged data.
//
// Each frame records up to which position the log was durable when the frame was written. If the
// frame at P is bad, but a later valid frame says "durable beyond P", then P was acknowledged: this
// is corruption, and nothing may be truncated. Without such proof, P and everything after it belong
// to the last flush, which never completed.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "base/status.h"
#include "sequencer/journal/log_frame.h"
#include "sequencer/journal/segment.h"

namespace lockstep {

struct LogEnd {
  std::size_t segment = 0;          // index of the log's last segment
  std::int64_t position = 0;        // where the next frame goes
  std::int64_t entry_position = 0;  // of the last entry; if there was none, where reading began
  bool ends_with_entry = false;     // the last frame is an entry, not a mark
  std::uint64_t entries = 0;        // number of visited entries
  std::uint64_t entry_bytes = 0;    // size of their payload
  // The end of the torn tail: the bytes from `position` to here are not all zero. Equals `position`
  // if there is no torn tail.
  std::int64_t torn_end = 0;
  std::string torn_reason;  // why there is no valid frame at `position`
  // A preallocated segment may follow the last one. Segments from this index on are damaged: they
  // are not all zero, or have the wrong size.
  std::size_t keep_segments = 0;
};

// Called with each valid frame from `start` on, except kSegmentEnd. The frame's bytes are valid
// only during the call.
using FrameVisitor = std::function<void(const FrameView&)>;

// Requires a non-empty result of ListSegments. `start` is 0 or the end of an entry (the position of
// a snapshot).
// kCorruption, with file and offset: acknowledged data is missing, a segment is missing or
// truncated, or the log begins after `start` or ends before it.
Result<LogEnd> ReadLog(const std::vector<Segment>& segments, std::int64_t start,
                       const FrameVisitor& visit);

// Visits the entries that end after `from` and not after `until`, and reads little else. `from` is
// 0 or the end of a frame, and the log must be committed up to `until`.
// kNotFound: a segment is gone. kCorruption, kIoError.
Status ReadCommittedEntries(const std::vector<Segment>& segments, std::int64_t from,
                            std::int64_t until, const FrameVisitor& visit);

// Truncates the log at the end that ReadLog found: overwrites the torn tail with zeros, removes
// damaged segments after it, and syncs. `durable`: the last frame's durable_start.
Status CutTail(const std::vector<Segment>& segments, const LogEnd& end, std::int64_t durable);

}  // namespace lockstep
