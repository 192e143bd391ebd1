// Writes the standard dialect's ExecutionReport (8), OrderCancelReject (9) and
// OrderMassCancelReport (r). A body depends only on its event, so a resend repeats it exactly.
//
// Each function calls Begin and writes the body; the caller calls Finish.
// Cost: no allocation.
// Threads: any.
#pragma once

#include <cstddef>
#include <span>

#include "gateway/fix/codec/message_writer.h"
#include "protocol/reference_data.h"
#include "protocol/sessions.h"

namespace lockstep::fix {

// `event` is the engine's ExecutionReport. Returns false if `reference` lacks its symbol.
[[nodiscard]] bool WriteExecutionReport(std::span<const std::byte> event,
                                        const ReferenceData& reference, MessageWriter& writer);

// Whether the event responds to a step of TranslateRequest, or reports a change of a position.
[[nodiscard]] bool IsOrderMessage(const SessionEvent& event);

// Returns false for any other event, or if `reference` lacks the symbol of its order or position.
[[nodiscard]] bool WriteOrderMessage(const SessionEvent& event, const ReferenceData& reference,
                                     MessageWriter& writer);

}  // namespace lockstep::fix
