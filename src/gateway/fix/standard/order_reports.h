// Writes the standard ExecutionReport (8), OrderCancelReject (9) and OrderMassCancelReport (r).
//
// Each function calls Begin and writes the body; the caller calls Finish.
// Cost: no allocation.
// Threads: any.
#pragma once

#include <cstddef>
#include <cstdint>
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

// An order that the engine did not find, as it was at the time of a request.
struct OrderState {
  std::uint64_t order_id = 0;  // 0: no such order
  std::uint8_t status = 0;     // the schema's OrderStatus
  bool is_unavailable = false;
};

// Whether the event refuses a cancel or a replace, and lacks the state of the order.
[[nodiscard]] bool NeedsOrderState(const SessionEvent& event);

// A refusal whose OrdStatus would be a guess becomes a BusinessMessageReject (j).
// Returns false for any other event, or if `reference` lacks the symbol of its order or position.
[[nodiscard]] bool WriteOrderMessage(const SessionEvent& event, const ReferenceData& reference,
                                     MessageWriter& writer, const OrderState& found = {});

}  // namespace lockstep::fix
