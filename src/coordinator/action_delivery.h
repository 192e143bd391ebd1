// Sends one queued action to one cluster, and judges the response.
// Threads: the loop thread.
#pragma once

#include <functional>

#include "coordinator/action_queue.h"
#include "coordinator/operator_calls.h"
#include "coordinator/queued_action.h"

namespace lockstep {

using OnDelivery = std::function<void(const ClusterOutcome&)>;

// Calls `done` once. After a pending outcome, the action may or may not have executed; it is safe to deliver it again.
void DeliverAction(OperatorCalls& calls, const ActionQueue::Due& due, const OnDelivery& done);

}  // namespace lockstep
