// Translates an order request of the standard dialect (D, F, G, q, H, AF) into one step of a durable
// session. An invalid request also becomes a step, because its refusal needs a sequence number.
//
// Cost: no allocation for a valid request.
// Threads: any.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "base/strong_id.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/tags.h"
#include "protocol/reference_data.h"
#include "protocol/sessions.h"

namespace lockstep {
class PartitionView;
struct StoredOrder;
}  // namespace lockstep

namespace lockstep::fix {

class RequestChains;

struct RequestContext {
  const ReferenceData& reference;
  const PartitionView* partition = nullptr;  // null: all symbols belong to this cluster
  bool is_drop_copy = false;                 // only status requests are served
  bool is_stale = false;                     // resent too late: an order or a replace is refused
  bool is_over_limit = false;  // the customer's order limit is reached: a new order is refused
  std::string_view why_only_cancels = {};  // if set, other requests are refused with this text
  AccountId account = {};                  // what Account (1) must be
  RequestChains* chains = nullptr;         // the session's; a cancel or a replace is added to them
};

// The parts of a SessionStep. They always fit into one step.
struct OrderStep {
  [[nodiscard]] StepKind kind() const {
    return payload_size != 0 ? StepKind::EXECUTE : StepKind::SEND;
  }
  [[nodiscard]] std::span<const std::byte> payload() const {
    return {payload_bytes.data(), payload_size};
  }
  [[nodiscard]] std::span<const std::byte> note() const { return {note_bytes.data(), note_size}; }

  SymbolId symbol;          // none: the request names no symbol that this cluster knows
  OrderId order_id;         // from OrderID (37); none: the request uses a client order id
  bool is_refused = false;  // a payload then only asks for the state of the request's order
  std::size_t payload_size = 0;
  std::size_t note_size = 0;
  std::array<std::byte, kMaxStepDataBytes> payload_bytes;
  std::array<std::byte, kMaxNoteBytes> note_bytes;
};

[[nodiscard]] bool IsOrderRequest(MsgType type);

// Overwrites `step`. Requires an order request that has passed Validate.
void TranslateRequest(const Message& request, const RequestContext& context, OrderStep& step);

// The engine knows only open orders. This turns the step of an OrderStatusRequest into a SEND with
// the status of an ended order. A refusal stays as it is.
void AnswerFromHistory(const StoredOrder& order, OrderStep& step);
// Makes the step of an OrderStatusRequest ask for this order.
void AskByOrderId(OrderId order_id, OrderStep& step);

// Whether the event refuses an earlier copy of `order`, which is a new order or a replace.
[[nodiscard]] bool RefusesOrder(const SessionEvent& event, const Message& order);

}  // namespace lockstep::fix
