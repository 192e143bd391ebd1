// Stores the admin actions for all clusters in one order, and how far each cluster has come.
//
// Shape: these records, which several Coordinators may change at once.
//
//   action-queue             the last number, and each cluster's place in the queue
//   action/<number>          an action and its outcomes; never deleted
//   action-status/<account>  the number of the last action that set the account's status
//   action-status/markets    the same for the status of all markets
//   action-debtor/<account>  the number of the action that restricts the account for a debt
//
// A new cluster starts at the first action. Of the actions queued before it joined, it gets only
// the assets, their renamings, and the freezes and restrictions still in force. A cluster that has
// lost entries starts over in the same way, and also gets a lost halt that is still in force. A
// cluster that leaves the map loses its place.
// Errors: those of the store. After an error, a change may or may not have been stored.
// Threads: any; all methods block on the store.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/status.h"
#include "services/coordinator/queued_action.h"
#include "services/store/record_store.h"

namespace lockstep {

class ActionQueue {
 public:
  static constexpr std::size_t kPage = 100;

  // The clusters of a partition map. The queue follows the highest epoch that it has seen.
  struct Members {
    std::uint64_t epoch = 0;
    std::vector<std::string> clusters = {};
  };
  // How far a cluster's log has come.
  struct Progress {
    std::uint64_t timeline = 0;
    std::uint64_t mark = 0;  // of the last action that it executed

    friend bool operator==(const Progress&, const Progress&) = default;
  };
  struct Due {
    std::string cluster;
    Progress expected;
    std::optional<QueuedAction> action = {};
    // The action came from this cluster. Executing it again could undo a later command there.
    bool needs_only_mark = false;
  };

  explicit ActionQueue(RecordStore& store) : store_(store) {}

  // Returns the action's number. A duplicate of a recent action gets the original's number.
  [[nodiscard]] Result<std::uint64_t> Append(const Members& members, QueuedAction action);
  // Returns each cluster, with its next action if it has one.
  [[nodiscard]] Result<std::vector<Due>> Next(const Members& members);
  // Stores `now_ms` if no Coordinator has tried to deliver due.action yet, and returns the time of
  // the first attempt. If the store may have lost an attempt, that is the time of the action.
  // kNotFound: the action is no longer due.
  [[nodiscard]] Result<std::int64_t> RecordAttempt(const Due& due, std::int64_t now_ms);
  // Records a final outcome and advances its cluster, unless another Coordinator was faster
  // or the queue has lost the action.
  [[nodiscard]] Status Conclude(const QueuedAction& sent, const ClusterOutcome& outcome,
                                const Progress& progress);
  // Accepts a cluster's progress, unless the queue has changed since `due` was read. If the cluster
  // has gone back, it awaits the lost actions again, as far as they are safe to repeat.
  [[nodiscard]] Status Align(const Due& due, const Progress& found);
  // Whether the queue has the action with this mark. If not, the store has gone back.
  [[nodiscard]] Result<bool> Knows(std::uint64_t mark);
  // Whether to queue a freeze seen at `mark`: the queue has no freeze and no newer status for it.
  [[nodiscard]] Result<bool> LacksFreeze(const QueuedAction& freeze, std::uint64_t mark);
  // Appends the freeze if the queue lacks it.
  [[nodiscard]] Status RecoverFreeze(QueuedAction freeze, std::uint64_t mark);
  // Appends a status that its origin showed at `mark`, unless the queue has it or a later decision.
  // Enables an account only if the queue has frozen it. Returns false if it is too early to tell.
  [[nodiscard]] Result<bool> AdoptStatus(QueuedAction action, std::uint64_t mark);
  // Appends the restriction, unless the queue has one in force for the account.
  [[nodiscard]] Status Restrict(QueuedAction restriction);
  // The accounts whose restriction is in force, and which a cluster at `mark` has executed.
  [[nodiscard]] Result<std::vector<std::uint64_t>> Restricted(std::uint64_t mark);
  // Appends the action that ends the account's restriction, if that is still in force at `mark`.
  [[nodiscard]] Status Release(QueuedAction release, std::uint64_t mark);

  // The results of Find and List have a pending outcome for each cluster that awaits the action.
  [[nodiscard]] Result<QueuedAction> Find(std::uint64_t number);
  // Returns the first kPage pending actions, or the last kPage actions in any state.
  [[nodiscard]] Result<std::vector<QueuedAction>> List(bool only_pending);

 private:
  RecordStore& store_;
};

}  // namespace lockstep
