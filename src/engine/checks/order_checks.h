// Validates plain orders and changes to open orders. The numbers of the checks, and the sequence in
// which they run, are those of §4 in docs/reference/matching.md.
#pragma once

#include <cstdint>
#include <string_view>

#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "engine/state/new_order.h"
#include "engine/state/order_table.h"
#include "protocol/rules.h"

namespace lockstep {

[[nodiscard]] constexpr bool IsKnownStpMode(std::uint32_t rules, std::uint8_t mode) {
  return mode <= kDecrement || (mode == kTransfer && rules >= kRulesOfAccountProfiles);
}

// Checks 4 to 21 for an order without a trigger. Ignores the order's attributes.
[[nodiscard]] RejectReason CheckPlainOrder(const EngineState& state, AccountSlot account,
                                           const Symbol& symbol, const OrderRequest& request);

// Checks an AmendOrder that reduces the total quantity to `quantity`, and sets a new client order
// id unless `client_id` is empty.
[[nodiscard]] RejectReason CheckAmendment(const EngineState& state, OrderSlot slot,
                                          std::int64_t quantity, std::string_view client_id);

// Checks a ReplaceOrder of a resting order, and fills in the rest of `replacement`.
[[nodiscard]] RejectReason CheckReplacement(const EngineState& state, const Symbol& symbol,
                                            OrderSlot slot, Replacement& replacement);

struct OrderLookup {
  OrderSlot slot = kNoOrder;
  RejectReason reason = RejectReason::UNKNOWN_ORDER;  // or NONE, or ORDER_ID_MISMATCH
};
// Finds an open order of the parties by its id, by its client order id, or by both.
[[nodiscard]] OrderLookup FindOwnOrder(const OrderTable& orders, const OrderParties& parties,
                                       std::uint64_t id, std::string_view client_id);

}  // namespace lockstep
