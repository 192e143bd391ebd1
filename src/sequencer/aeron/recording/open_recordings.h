// Finds the ends of Aeron's recordings after their process was killed.
//
// A killed process leaves its recordings open, and the archive searches for their ends. But Aeron
// 1.51 computes page boundaries relative to the part of the file that it has read
// (Catalog.recoverStopOffset). So it accepts incomplete frames and rejects complete ones. This code
// runs before the archive starts, and closes every recording.
//
// A kill can interrupt a write at the boundary of a page; the file then has zeros after it. So only
// the last frame can be incomplete. An entry with a wrong checksum is incomplete. Any other last
// frame is incomplete if all its bytes after its last page boundary are zero, and one of these is
// true:
// - The file has a hole there, so nothing was ever written.
// - Further fragments of its entry would follow, so this copy has acknowledged nothing.
// - The frame is an entry without a checksum, and EntryPacker would have written different bytes.
// Otherwise the frame is complete and must be kept: after a kill of all nodes it may be the only
// copy of an acknowledged order.
//
// After a power loss, any page may be missing, and a disk may lose one at any time. The recording
// then ends at its first gap, and GapSearch reports that frames were lost.
//
// Copies of a data directory (backup, reseed) have open recordings too, and are treated alike.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/status.h"
#include "sequencer/snapshot_store.h"

namespace lockstep {

struct RecordingExtent {
  std::int64_t id = 0;
  std::int64_t start = 0;
  std::int64_t end = 0;  // -1: the recording is open
  std::int32_t mtu = 0;
};

// The recordings in the catalog of the archive in `directory`; none if there is no catalog.
// kCorruption: the catalog is damaged. kIoError.
[[nodiscard]] Result<std::vector<RecordingExtent>> ListRecordings(const std::string& directory);

struct GapSearch {
  std::int64_t from = 0;  // files that end before this position are not read, except the last one
  std::vector<std::int64_t> found{};  // the recordings that were truncated at a gap
};

// Finds the end of each open recording, truncates the recording there, and writes the end to the
// catalog. Also removes data after the end of closed recordings, which a kill can leave behind
// while the archive is truncating one. The archive in `directory` must not be running. kCorruption:
// a frame before the end is damaged; that recording is unchanged. kIoError.
// With `gaps`, it also checks closed recordings and earlier files.
// Cost: reads one segment of each open recording, plus the range that `gaps` covers.
[[nodiscard]] Status CloseRecordings(const std::string& directory, std::int64_t wall_ns,
                                     const WarningHandler& warn, GapSearch* gaps = nullptr);

}  // namespace lockstep
