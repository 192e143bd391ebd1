// Runs the checks of a new order without placing the order, for the query TEST_ORDER.
#pragma once

#include <cstddef>
#include <span>

#include "engine/book/slots.h"
#include "engine/engine_parts.h"
#include "engine/events/event_writer.h"

namespace lockstep {

// Returns the reason for which the NewOrder in `command` would be rejected now, or NONE. `account`
// may be kNoAccount for a registered account. Returns UNKNOWN_COMMAND for any other bytes.
// Changes no replicated state, and costs as much as the checks of the real order.
[[nodiscard]] RejectReason TryOrder(EngineParts& parts, AccountSlot account,
                                    std::span<const std::byte> command);

}  // namespace lockstep
