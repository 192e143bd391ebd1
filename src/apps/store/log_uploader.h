// Appends a cluster's committed log to a backup store.
//
// All durable state is in the store, so a new process continues where a killed one stopped.
// Threads: not thread-safe.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "apps/store/backup_state.h"
#include "apps/store/store_reporter.h"
#include "base/status.h"
#include "recovery/backup/log_chunk.h"
#include "recovery/backup/log_follower.h"
#include "recovery/backup/store/object_store.h"
#include "recovery/backup/store/store_catalog.h"
#include "sequencer/members/node_status.h"

namespace lockstep {

class LogUploader {
 public:
  // `reader` names this backup to the cluster.
  LogUploader(ObjectStore& store, BackedUpCluster cluster, const std::string& reader,
              BackupState& state);

  // Fails if the cluster does not serve its log to this key. Does not touch the store.
  Status CheckAccess();
  // Call before Round. Finds the end of the stored log.
  Status Resume(StoreCatalog catalog);
  // Stores one segment, and returns whether the store has caught up. kInvalidArgument: the cluster
  // does not continue the stored log, and never will. Retry after any other error.
  [[nodiscard]] Result<bool> Round();
  Status SaveProgress();
  // Call after a successful Round. Reports the end of the stored log, if the store has a base
  // backup for that log and is not fenced.
  Status ConfirmTo(StoreReporter& reporter);

 private:
  // The last stored entry, which the cluster must have too.
  struct LastEntry {
    std::int64_t after = 0;  // the log has no entry between this position and the entry
    std::int64_t position = 0;
    std::int64_t time_ns = 0;
    std::uint64_t hash = 0;
  };

  static Status TrackEntries(const LogChunk& chunk, LastEntry& last, std::int64_t& time_ns);
  [[nodiscard]] Result<NodeStatus> FindLeader();
  [[nodiscard]] Result<LogChunk> ReadNext(LogFollower& follower, std::int64_t from) const;
  Status CheckTimeline();
  Status UploadSegment(std::int64_t from, std::int64_t wanted);

  ObjectStore& store_;
  BackedUpCluster cluster_;  // the last known leader is first
  BackupState& state_;
  LogFollower follower_;
  // Separate, because rereading old entries would hide from follower_ that its source has stalled.
  LogFollower checker_;
  LastEntry last_;
  std::optional<StoreProgress> unsaved_;
};

}  // namespace lockstep
