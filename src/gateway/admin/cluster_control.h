// What operators can ask of one node of a cluster. The process implements it.
//
// Threads: any. No call waits.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "auth/key_store.h"
#include "base/status.h"

namespace lockstep {

class ClusterControl {
 public:
  virtual ~ClusterControl() = default;

  // The node's status as JSON (sequencer/members/node_status.h).
  [[nodiscard]] virtual std::string StatusJson() const = 0;

  // Asks all nodes for a snapshot at one position. kUnavailable: this node does not lead.
  [[nodiscard]] virtual Status RequestSnapshot() = 0;
  // Stops accepting commands, answers those in flight, lets the others elect another leader, and
  // comes back as a follower. kUnavailable: this node does not lead, or is alone.
  [[nodiscard]] virtual Status RequestStepDown() = 0;
  // Ends this node without any preparation, as kill -9 does, and starts it again. Returns only when
  // it refuses. kUnavailable: the node runs without --dev.
  [[nodiscard]] virtual Status Crash() = 0;
  // Removes this node's log before `position`. kInvalidArgument: a restart needs that part.
  [[nodiscard]] virtual Status RequestPurge(std::int64_t position) = 0;

  // Lets the log follow these rules (protocol/rules.h); there is no way back. kUnavailable: this node
  // does not lead, or a member does not know the rules; the text names it. kInvalidArgument: this
  // program does not know them, or newer ones are in force.
  [[nodiscard]] virtual Status RequestRules(std::int64_t rules) = 0;

  // Stops waiting for these members, and takes a new cluster id. kInvalidArgument; kUnavailable: the
  // cluster has a leader.
  [[nodiscard]] virtual Status GiveUpMembers(std::vector<std::int32_t> members,
                                             const std::string& cluster_id) = 0;

  // The keys that requests may be signed with: the operators', and those of other members that ask
  // for a copy. `operators` outlives this object.
  [[nodiscard]] virtual const KeyStore& BelievedKeys(const KeyStore& operators) = 0;

  // ---- a copy of this node's data, for another place (docs/formats/backup.md) ----
  // Begins to make a copy. kUnavailable: another one is being fetched.
  [[nodiscard]] virtual Status BeginBackup() = 0;
  // {"state": NONE, MAKING, READY or FAILED, "reason": …, "manifest": …}
  [[nodiscard]] virtual std::string BackupJson() const = 0;
  // Passes some bytes of one of the copy's files from `offset` on; none: the end of the file.
  // `done` is called on any thread. kNotFound: there is no such file, or the copy has been removed.
  using BytesDone = std::function<void(Result<std::string>)>;
  virtual void ReadBackup(std::string file, std::int64_t offset, BytesDone done) = 0;
  // The copy has been fetched.
  [[nodiscard]] virtual Status EndBackup() = 0;
};

}  // namespace lockstep
