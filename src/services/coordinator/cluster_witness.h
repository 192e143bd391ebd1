// Watches the clusters for lost log entries (docs/recover/timelines.md).
//
// The witness polls each leader's timeline; OperatorCalls adds the last point to that request. A
// cluster that lacks a transfer or migration known to a peer begins a timeline, and is then
// compared with all others. If nothing differs, its transfers resume; otherwise its markets stay
// closed until an operator reconciles it. A restarted cluster may open once it has every action and
// revocation that the queue or a peer knows. Any number of Coordinators may run at once.
// Threads: the loop thread.
// Lifetime: same as ClusterCalls.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "admin/api/cluster_facts.h"
#include "base/clock.h"
#include "client/rest/rest_request.h"
#include "client/routing/partition_map.h"
#include "net/io_thread.h"
#include "services/coordinator/action_queue.h"
#include "services/coordinator/key_handover.h"
#include "services/coordinator/operator_calls.h"

namespace lockstep {

class ClusterWitness {
 public:
  // By cluster: the first page of its facts, unless the last poll failed.
  using Latest = std::map<std::string, std::shared_ptr<const ClusterFacts>>;

  ClusterWitness(IoThread& loop, const Clock& clock, OperatorCalls& calls);

  void Follow(const PartitionMap& map);
  // Counts how often a cluster has begun a timeline or a wait, or has ended one.
  [[nodiscard]] std::uint64_t era() const { return era_; }
  // Begins a timeline on `cluster`, whose response in `era` a peer's log contradicts. Ignores an
  // earlier era: a reconciliation may have fixed that conflict, and if not, the conflict recurs.
  void OnConflict(const std::string& cluster, std::uint64_t era);
  // Call after each read of the action queue. Transfers resume only once lost freezes are restored.
  void OnQueue(const std::vector<ActionQueue::Due>& queue) { queue_ = queue; }

  [[nodiscard]] const Latest& latest() const { return latest_; }
  // True until each cluster has been polled, and then while any cluster has its keys on hold
  // (auth/key_hold.h). Stays false once no cluster awaits revocations.
  // Threads: any.
  [[nodiscard]] bool MayLackRevocations() const { return may_lack_revocations_; }

 private:
  void Poll(const std::string& cluster);
  void OnFacts(const ClusterFacts& facts, const Latest& earlier);
  // Compares the source's and the target's record of each finished migration, once. Points cannot
  // reveal a lost migration if the Coordinator was restored together with a cluster.
  void CheckNextMigration();
  void OnMigrationStates(const ListedMigration& migration, std::uint64_t era,
                         const std::string& source_json, const std::string& target_json);
  void Compare();
  // Reads all pages of compared_[index] and of the clusters after it.
  void ReadPages(std::size_t index);
  // A waiting cluster still accepts a delayed transfer, which makes the reads disagree. So this
  // rereads each waiting cluster's transfer numbers, and calls Judge only if none has changed.
  void Confirm(std::size_t index);
  void Judge();
  void EndComparison();
  // Whether the queue knows the progress in `facts`. For `cluster` itself, no action may be due.
  [[nodiscard]] bool IsQueueAligned(const ClusterFacts& facts, const std::string& cluster) const;
  void ConfirmStart(const ClusterFacts& facts, const Latest& earlier);
  void ConfirmKeys(const ClusterFacts& facts);
  void CheckOwnKeys();
  void BeginTimeline(const ClusterFacts& facts);
  void SendStep(const std::string& cluster, const RestParameters& step, const std::string& news);

  IoThread& loop_;
  const Clock& clock_;
  OperatorCalls& calls_;
  std::set<std::string> clusters_;
  std::set<std::string> polled_;  // the clusters with a poll in flight or scheduled
  PartitionMap map_;
  std::map<std::string, std::uint64_t> checked_;  // by symbol: the number of a migration
  std::size_t next_migration_ = 0;
  bool is_checking_ = false;
  std::vector<ActionQueue::Due> queue_;
  Latest latest_;
  std::map<std::string, Latest> latest_at_wait_;  // by cluster: latest_ when it last waited
  KeyHandover keys_;
  std::map<std::string, TimelineState> polled_states_;  // by cluster
  bool has_revocations_ = !calls_.MaySend();
  std::atomic<bool> may_lack_revocations_{!has_revocations_};
  std::uint64_t era_ = 0;
  std::vector<ClusterFacts> compared_;
  bool is_comparing_ = false;
};

}  // namespace lockstep
