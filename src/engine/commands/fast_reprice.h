// The fast path for the most frequent command of real markets: an account reprices its own order,
// names it by one id alone, and the new price does not cross the book.
//
// The result equals that of OrderCommands::ReplaceOrder, which has all the rules.
#pragma once

#include <cstddef>
#include <span>

#include "engine/book/records.h"
#include "engine/events/event_writer.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"

namespace lockstep {

// Applies a ReplaceOrder that passes HasUsualShapeOf, and returns the repriced order. Returns null,
// and changes nothing, if the command needs the general path. Does not set the command's outcome.
[[gnu::flatten]] const Order* RepriceFast(EngineState& state, CurrentCommand& current,
                                          EventWriter& events, std::span<const std::byte> command);
// The same for a command with client ids, which RepriceFast does not read.
[[gnu::flatten]] const Order* RepriceByClientId(EngineState& state, CurrentCommand& current,
                                                EventWriter& events,
                                                std::span<const std::byte> command);

}  // namespace lockstep
