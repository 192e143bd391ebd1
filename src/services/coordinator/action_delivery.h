// Sends one queued action to one cluster, and judges the response.
// Threads: the loop thread.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "services/coordinator/action_queue.h"
#include "services/coordinator/operator_calls.h"
#include "services/coordinator/queued_action.h"

namespace lockstep {

using OnDelivery = std::function<void(const ClusterOutcome&)>;
// Receives nullopt if the cluster's version or rules do not log marks (QueuedAction::Mark).
using OnProgress = std::function<void(const std::optional<ActionQueue::Progress>&)>;

// Calls `done`, or else `failed` with a pending outcome.
void ReadActionProgress(OperatorCalls& calls, const std::string& cluster, const OnProgress& done,
                        const OnDelivery& failed);

// Whether to deliver the action although ReadActionProgress ended in `failure`. During a long Auth
// service outage, the Coordinator's key can still halt and cancel, but cannot read the progress.
[[nodiscard]] bool MustSkipProgress(const QueuedAction& action, const ClusterOutcome& failure);

// Calls `done` once. After a pending outcome the action may have executed, and is safe to deliver
// again. `logs_marks` requires that the cluster is at due.expected. An action that the cluster has
// executed is then skipped, and the action's mark is logged before any final outcome.
void DeliverAction(OperatorCalls& calls, const ActionQueue::Due& due, bool logs_marks,
                   const OnDelivery& done);

}  // namespace lockstep
