// The operations that operators can request from one cluster node. The process implements them.
//
// Threads: any. No call blocks.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "auth/key_store.h"
#include "base/status.h"

namespace lockstep {

// The committed log, for a standby or a continuous backup (docs/reference/formats/backup.md).
class LogService {
 public:
  virtual ~LogService() = default;

  // Calls `done` with the response's body, on any thread.
  virtual void Read(std::int64_t from, std::string reader,
                    std::function<void(Result<std::string>)> done) = 0;
};

class ClusterControl {
 public:
  virtual ~ClusterControl() = default;

  // The node's status as JSON (sequencer/members/node_status.h).
  [[nodiscard]] virtual std::string StatusJson() const = 0;

  // Requests a snapshot on all nodes at one log position. kUnavailable: this node is not the
  // leader.
  [[nodiscard]] virtual Status RequestSnapshot() = 0;
  // Stops accepting commands, completes those in flight, lets the other nodes elect a leader, and
  // rejoins as a follower. kUnavailable: this node is not the leader, or is standalone.
  [[nodiscard]] virtual Status RequestStepDown() = 0;
  // Kills this node without any cleanup, as kill -9 does, and restarts it. Returns only on failure.
  // kUnavailable: the node is running without --dev.
  [[nodiscard]] virtual Status Crash() = 0;
  // Removes this node's log before `position`. kInvalidArgument: a restart needs that part.
  [[nodiscard]] virtual Status RequestPurge(std::int64_t position) = 0;

  // Activates these rules (protocol/rules.h), which is irreversible. kUnavailable: this node is not
  // the leader, or a member, named in the text, does not support the rules. kInvalidArgument: this
  // binary does not support them, or newer rules are active.
  [[nodiscard]] virtual Status RequestRules(std::int64_t rules) = 0;

  // Stops waiting for these members, and adopts a new cluster id. Fails with kInvalidArgument, or
  // with kUnavailable if the cluster has a leader.
  [[nodiscard]] virtual Status GiveUpMembers(std::vector<std::int32_t> members,
                                             const std::string& cluster_id) = 0;

  // The keys that may sign requests: the operators' keys, and the keys that other members use to
  // fetch a backup. `operators` outlives this object.
  [[nodiscard]] virtual const KeyStore& TrustedKeys(const KeyStore& operators) = 0;

  // ---- backups of this node's data (docs/reference/formats/backup.md) ----
  // Starts a backup. kUnavailable: another backup is being fetched.
  [[nodiscard]] virtual Status BeginBackup() = 0;
  // {"state": NONE, MAKING, READY or FAILED, "reason": …, "manifest": …}
  [[nodiscard]] virtual std::string BackupJson() const = 0;
  // Reads a chunk of a backup file from `offset`; an empty chunk means end of file. `done` is
  // called on any thread. kNotFound: there is no such file, or the backup has been removed.
  using BytesDone = std::function<void(Result<std::string>)>;
  virtual void ReadBackup(std::string file, std::int64_t offset, BytesDone done) = 0;
  // Ends the backup after it has been fetched.
  [[nodiscard]] virtual Status EndBackup() = 0;

  // Null if the node does not serve its log.
  [[nodiscard]] virtual LogService* log_service() { return nullptr; }
};

}  // namespace lockstep
