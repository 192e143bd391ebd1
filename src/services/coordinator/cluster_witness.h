// Watches the clusters for lost log entries (docs/recover/timelines.md).
//
// It polls each leader's timeline; OperatorCalls adds the last point to that request. A cluster
// that lacks a transfer or migration that a peer knows begins a timeline. A cluster on a new timeline is
// compared with all others: if nothing differs, its transfers go on; otherwise it is held, with
// closed markets, until an operator reconciles it. A cluster that waits after a start may open once
// it has every action and revocation that the queue or a peer knows.
// Any number of Coordinators may do this at once.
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
  // A peer's log contradicts what this cluster said in that era, so the cluster has gone back.
  // A reconciliation may have mended a conflict of an earlier era; if not, the conflict recurs.
  void OnConflict(const std::string& cluster, std::uint64_t era);
  // Call with each reading of the action queue. Transfers go on only after the lost freezes.
  void OnQueue(const std::vector<ActionQueue::Due>& queue) { queue_ = queue; }

  [[nodiscard]] const Latest& latest() const { return latest_; }
  // True until each cluster has been polled, and then while one holds its keys. Stays false once no
  // cluster awaits revocations.
  // Threads: any.
  [[nodiscard]] bool MayLackRevocations() const { return may_lack_revocations_; }

 private:
  void Poll(const std::string& cluster);
  void OnFacts(const ClusterFacts& facts, const Latest& earlier);
  // Compares the two logs of each finished migration once. No point shows its loss if the
  // Coordinator has gone back together with a cluster.
  void CheckNextMigration();
  void OnMigrationStates(const ListedMigration& migration, std::uint64_t era,
                         const std::string& source_json, const std::string& target_json);
  void Compare();
  // Reads all pages of compared_[index] and of the clusters after it.
  void ReadPages(std::size_t index);
  // A late delivery still passes a waiting cluster, and makes the reads disagree. So this reads the
  // transfer numbers of each waiting cluster again, and judges only if none has changed.
  void Confirm(std::size_t index);
  void Judge();
  void EndComparison();
  // Whether the queue has caught up with `facts`, and has nothing due if those are of `cluster`.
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
