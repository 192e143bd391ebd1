// Validates order lists: §14 of docs/reference/matching.md.
#pragma once

#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "engine/state/new_order.h"

namespace lockstep {

// Checks the list's structure, each of its orders, and whether the account may place them. Sets the
// prices of the orders that name none.
[[nodiscard]] RejectReason CheckOrderList(const EngineState& state, const OrderParties& parties,
                                          OrderListRequest& list);

}  // namespace lockstep
