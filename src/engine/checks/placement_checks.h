// Whether an account may place a well-formed order now: checks 22 to 26 in §4 of
// docs/reference/matching.md.
#pragma once

#include <cstddef>
#include <span>

#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/checks/book_probe.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "engine/state/new_order.h"
#include "engine/state/pair_table.h"

namespace lockstep {

// All placement checks for a spot order: CheckAgainstOpenOrders, the free balance, CheckCapacity.
[[nodiscard]] RejectReason CheckSpotPlacement(const EngineState& state, const OrderParties& parties,
                                              const OrderRequest& request);

// Checks the account's limits and client order ids, and that a LIMIT_MAKER order does not cross.
[[nodiscard]] RejectReason CheckAgainstOpenOrders(const EngineState& state,
                                                  const OrderParties& parties,
                                                  const OrderRequest& request);

// Checks that the customer has room for `new_orders` more orders and for the pair, and that the
// symbol is not about to run out of ids.
[[nodiscard]] RejectReason CheckCapacity(const EngineState& state, const OrderParties& parties,
                                         std::size_t new_orders);

// The free balance that a new spot order needs.
[[nodiscard]] Int128 RequiredFunds(const EngineState& state, AccountSlot account,
                                   const Symbol& symbol, const OrderRequest& request,
                                   ProbeDepth depth = ProbeDepth::kWhole);

// Checks SymbolLimits for an account that has `open` and adds `orders`. Several orders form a list.
[[nodiscard]] RejectReason CheckSymbolLimits(const EngineState& state, AccountSlot account,
                                             const Symbol& symbol, const OpenCounts& open,
                                             std::span<const OrderRequest> orders);

// Checks the limits for a CancelReplace, as if `cancelled` were already gone.
[[nodiscard]] RejectReason CheckLimitsAfterCancel(const EngineState& state, OrderSlot cancelled,
                                                  const OrderRequest& request);

// Whether the account's base balance plus `buy_lots` exceeds the symbol's max position.
[[nodiscard]] bool ExceedsMaxPosition(const EngineState& state, AccountSlot account,
                                      const Symbol& symbol, Int128 buy_lots);

}  // namespace lockstep
