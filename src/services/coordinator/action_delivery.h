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
// Receives nullopt from a cluster whose version or rules log no marks.
using OnProgress = std::function<void(const std::optional<ActionQueue::Progress>&)>;

// Calls `done`, or else `failed` with a pending outcome.
void ReadActionProgress(OperatorCalls& calls, const std::string& cluster, const OnProgress& done,
                        const OnDelivery& failed);

// Whether the action must go out although ReadActionProgress has failed like this: during a long
// outage of the Auth service, the Coordinator's key can only halt and cancel.
[[nodiscard]] bool MustSkipProgress(const QueuedAction& action, const ClusterOutcome& failure);

// Calls `done` once. After a pending outcome, the action may or may not have executed; it is safe to deliver it again.
// With `logs_marks`, the cluster is at due.expected. It then skips an action that it has executed,
// and has logged the action's mark before any final outcome.
void DeliverAction(OperatorCalls& calls, const ActionQueue::Due& due, bool logs_marks,
                   const OnDelivery& done);

}  // namespace lockstep
