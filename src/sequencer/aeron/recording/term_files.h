// Reads and repairs the two files in which Aeron's consensus module keeps its terms: recording.log
// lists terms and snapshots, and node-state.dat has the newest vote. Neither has a checksum.
//
// Positions are Aeron's, without the log's base.
// Threads: one. While a consensus module runs in the directory, only Read is allowed, and may fail.
#pragma once

#include <array>
#include <compare>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "base/status.h"
#include "sequencer/aeron/recording/open_recordings.h"

namespace lockstep {

struct SnapshotRecording {
  std::int64_t position = 0;  // of the snapshot
  std::int64_t id = 0;

  auto operator<=>(const SnapshotRecording&) const = default;
};

class RecordingLog {
 public:
  // A missing file is an empty list. kCorruption: its entries contradict each other. kIoError.
  [[nodiscard]] static Result<RecordingLog> Read(const std::string& data_directory);

  // The archive's recording that holds the cluster's log; -1: there is no term yet.
  [[nodiscard]] std::int64_t log_recording() const;
  // The last term that begins at or before `position`; -1: none.
  [[nodiscard]] std::int64_t LastTermUpTo(std::int64_t position) const;
  [[nodiscard]] std::int64_t last_term() const { return LastTermUpTo(INT64_MAX); }
  // Oldest first.
  [[nodiscard]] std::vector<SnapshotRecording> SnapshotRecordings() const;

  // Removes the terms and snapshots after the log's `end`, and snapshots that are invalid or lack
  // a recording. Returns once the file is durable. kIoError.
  [[nodiscard]] Status FitTo(std::int64_t end, std::span<const RecordingExtent> recordings);

 private:
  // The layout from Aeron's RecordingLog.java.
  struct Entry {
    std::int64_t recording;
    std::int64_t term;
    std::int64_t term_base;
    std::int64_t position;  // of a snapshot, or the end of a term; -1: the term is still open
    std::int64_t timestamp;
    std::int32_t service;
    std::int32_t type;
    std::array<std::int64_t, 2> unused;
  };
  static_assert(sizeof(Entry) == 64);

  [[nodiscard]] bool IsConsistent() const;

  std::string path_;
  std::vector<Entry> entries_;
};

// The newest term in which this member has voted or been a candidate; -1: none. `last_term` is the
// last term of its log. kNotFound; kCorruption: the file is damaged; kIoError.
[[nodiscard]] Result<std::int64_t> ReadNewestVote(const std::string& data_directory,
                                                  std::int64_t last_term);

}  // namespace lockstep
