// What the pending legs of an order list will need when its working order is filled: §14 of
// docs/reference/matching.md. The list locks that amount ahead, because an order on another cluster
// may fetch any free balance in the meantime.
#pragma once

#include <cstdint>

#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/state/engine_state.h"
#include "engine/state/list_table.h"
#include "engine/state/new_order.h"

namespace lockstep {

// The legs' lock if the working order is filled at its price. Requires an open working order.
[[nodiscard]] std::int64_t ExpectedLockOfLegs(const EngineState& state, const OrderList& list);

// The part of the legs' lock that the working order will not deliver. 0 for a list without a
// working order, for an OPO list, and under older rules. Requires a validated list.
[[nodiscard]] std::int64_t LegReserve(const EngineState& state, AccountSlot account,
                                      const Symbol& symbol, const OrderListRequest& list);

// How far the list's lock is below its reserve, once the order has lost `reduction` lots. 0 unless
// the order is a working order.
[[nodiscard]] std::int64_t MissingLegReserve(const EngineState& state, OrderSlot slot,
                                             std::int64_t reduction = 0);

}  // namespace lockstep
