// Delivers the queued admin actions to every cluster, one at a time and in order.
//
// An action is stored before it is sent, and its outcome before the next one is sent. After a crash
// in between, any Coordinator sends it again with the same nonce. A cluster that is down delays
// only its own actions.
//
// Each cluster logs the mark of its last action: the action's time (QueuedAction::Mark). A mark
// below the queue's record shows that the cluster has lost actions. An unknown mark shows that the
// queue has lost some; the driver then queues that cluster's freezes again.
// Threads: the owner calls Stop; everything else, including callbacks, runs on the loop. The store
// is used on a worker thread.
// Lifetime: same as ClusterCalls.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/clock.h"
#include "base/status.h"
#include "base/threads/work_queue.h"
#include "client/routing/partition_map.h"
#include "net/io_thread.h"
#include "services/coordinator/action_queue.h"
#include "services/coordinator/cluster_witness.h"
#include "services/coordinator/map/map_keeper.h"
#include "services/coordinator/operator_calls.h"
#include "services/coordinator/queued_action.h"
#include "services/store/record_store.h"

namespace lockstep {

struct FrozenCustomer {
  std::uint64_t account = 0;  // the one that the cluster shows as frozen
  std::vector<std::uint64_t> other_accounts;
};

// An account's status as an operator has last set it on one cluster.
struct AccountDecision {
  std::uint64_t account = 0;
  std::int64_t changed_ns = 0;
  bool is_frozen = false;
};

class ActionDriver {
 public:
  using OnAction = std::function<void(const Result<QueuedAction>&)>;
  using OnList = std::function<void(const Result<std::vector<QueuedAction>>&)>;

  ActionDriver(IoThread& loop, const Clock& clock, RecordStore& store, const MapKeeper& keeper,
               OperatorCalls& calls, ClusterWitness& witness);
  void Stop();

  void Follow(const PartitionMap& map);
  // Queues the action. Calls `done` when each cluster has responded or failed, or after a few
  // seconds. The text of an error says whether the action may have been queued.
  void Submit(const QueuedAction& action, const OnAction& done);
  void List(bool only_pending, const OnList& done);
  // Queues the freezes that a cluster's engine had made at `mark`, unless an operator has set the
  // status since. Calls `done` with whether all were stored.
  void SpreadFreezes(std::vector<FrozenCustomer> customers, std::uint64_t mark,
                     const std::function<void(bool)>& done);
  // Makes the queue restrict exactly these accounts, which the custody cluster has shown at `mark`.
  // Calls `done` with whether the store has taken all changes.
  void SpreadRestrictions(std::set<std::uint64_t> accounts, std::uint64_t mark,
                          const std::function<void(bool)>& done);
  // Queues the statuses that operators set directly on `cluster`, as read at `mark`. Calls `done`
  // with the decisions that are settled; pass the others again later.
  void SpreadDecisions(const std::string& cluster, std::uint64_t mark,
                       std::vector<AccountDecision> decisions,
                       const std::function<void(const std::vector<AccountDecision>&)>& done);

  // By cluster: the mark of an action that it has executed, usually its last.
  [[nodiscard]] const std::map<std::string, std::uint64_t>& marks() const { return marks_; }
  // By cluster: the timeline whose lost actions have been queued again.
  [[nodiscard]] const std::map<std::string, std::uint64_t>& timelines() const { return timelines_; }
  // How long the oldest pending action has been queued; 0: there is none.
  // Threads: any.
  [[nodiscard]] double OldestPendingSeconds() const;

 private:
  // Runs `work` on the worker, then `done` on the loop.
  template <class T>
  void WithQueue(std::function<Result<T>()> work, std::function<void(const Result<T>&)> done);
  void Poll();
  void OnDue(const std::vector<ActionQueue::Due>& list);
  void Serve(const ActionQueue::Due& due, const std::optional<ActionQueue::Progress>& found);
  // Refuses the action if the cluster may have executed it and forgotten its nonce.
  void DeliverAtMostOnce(const ActionQueue::Due& due);
  void Deliver(const ActionQueue::Due& due, bool logs_marks);
  // Handles a cluster whose progress is not the expected one.
  void Review(const ActionQueue::Due& due, const ActionQueue::Progress& found);
  void RecoverFreezes(const ActionQueue::Due& due, const ActionQueue::Progress& found,
                      std::uint64_t from);
  // Each of these ends the work on a cluster.
  void Store(const std::string& cluster, const std::function<Status()>& change);
  void Pause(const ClusterOutcome& pending);
  void Await(std::uint64_t number, std::int64_t until_ns, const OnAction& done);
  // Adds the reasons to the pending outcomes. Returns whether all of them have one.
  bool ExplainPending(QueuedAction& action) const;

  IoThread& loop_;
  const Clock& clock_;
  const MapKeeper& keeper_;
  OperatorCalls& calls_;
  ClusterWitness& witness_;
  ActionQueue queue_;
  ActionQueue::Members members_;
  std::size_t polls_in_flight_ = 0;
  std::set<std::string> busy_;  // clusters with a delivery in flight, or pausing after a failure
  std::map<std::string, std::string> failures_;  // by cluster: the response to a failed delivery
  std::map<std::string, std::uint64_t> timelines_;
  std::map<std::string, std::uint64_t> marks_;
  std::atomic<std::int64_t> oldest_pending_ms_ = INT64_MAX;
  WorkQueue worker_;
};

}  // namespace lockstep
