// Tracks whether this node's log has every entry that the node has ever acknowledged. If that is in
// doubt, the node recovers before it votes freely (sequencer/members/recovery_rule.h).
//
// A log is in doubt if
// - it is empty, or a copy: the node has no record of its votes
// - the machine or the disk restarted while entries were not synced (mount_id.h)
// - it has a gap, or ends before the position in its marker (log_marker.h)
//
// The guard persists the doubt before the node changes its files. The doubt lasts until the node
// has joined a leader and has all of that leader's log.
// Threads: Open comes first. Afterwards any thread may call the other methods.
#pragma once

#include <atomic>
#include <cstdint>
#include <mutex>
#include <string>
#include <vector>

#include "base/log_state.h"
#include "base/status.h"
#include "sequencer/aeron/recording/log_marker.h"
#include "sequencer/aeron/recording/open_recordings.h"
#include "sequencer/aeron/recording/term_files.h"
#include "sequencer/snapshot_store.h"

namespace lockstep {

class LogGuard {
 public:
  // `syncs`: Aeron syncs each entry before it acknowledges it.
  LogGuard(std::string data_directory, bool syncs, WarningHandler warn);

  // Checks and repairs Aeron's files, before Aeron starts. Returns the log state. kCorruption:
  // they cannot be repaired, and the node must heal. kIoError.
  // Cost: reads the log after the newest snapshot, and the files of the last run's last minute.
  [[nodiscard]] Result<LogState> Open(std::int64_t wall_ns);

  [[nodiscard]] LogDoubt doubt() const { return doubt_.load(); }
  // Call this when the node has joined a leader or has become one. Does not block.
  void EndDoubt() { doubt_.store(LogDoubt::kNone); }

  // Updates the marker. Call this a few times a second. Blocks on disk I/O if the term or the doubt
  // has changed.
  [[nodiscard]] Status Update(std::int64_t term, std::int64_t committed);
  // kIoError once a sync or the kernel's own writeback of Aeron's files has failed. No later sync
  // writes the lost pages, but the next Open does. Call this every second.
  [[nodiscard]] Status CheckDisk() const;
  // Makes all of Aeron's files durable.
  [[nodiscard]] Status Sync() const;
  // Call this when Aeron has recorded a snapshot, so that the next start can check the recordings.
  [[nodiscard]] Status ChecksumSnapshots() const;
  // Call this when Aeron has stopped. A later power loss then causes no doubt.
  [[nodiscard]] Status Close();

 private:
  [[nodiscard]] Status ReadMarker();
  [[nodiscard]] Status RemoveUnfinishedFiles() const;
  [[nodiscard]] Result<std::int64_t> NewestVote(std::int64_t last_term);
  [[nodiscard]] Result<LastEntry> FindEnd(const RecordingLog& terms, std::int64_t wall_ns);
  [[nodiscard]] Status Repair(RecordingLog& terms, const LastEntry& end) const;
  // Records a failed sync, and returns the first failure so far.
  [[nodiscard]] Status Remember(const Status& synced) const;
  [[nodiscard]] Status SyncFile(const std::string& path) const;
  [[nodiscard]] Status SyncTerms() const;
  void Doubt(LogDoubt doubt);

  const std::string directory_;
  const bool syncs_;
  const WarningHandler warn_;
  std::int64_t log_base_ = 0;
  std::vector<RecordingExtent> recordings_;
  std::mutex mutex_;  // guards marker_ after Open
  LogMarker marker_;
  std::atomic<LogDoubt> doubt_{LogDoubt::kNone};
  mutable std::mutex failure_mutex_;
  mutable Status failure_ = Status::Ok();
};

// kNotFound: the data directory has no log yet. kCorruption, kIoError.
[[nodiscard]] Result<RecordingExtent> FindLogRecording(const std::string& data_directory);

}  // namespace lockstep
