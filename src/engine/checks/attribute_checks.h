// Validates orders with attributes: stops (§13 of docs/reference/matching.md), icebergs (§15) and
// pegged orders (§18).
//
// `is_pending`: the order enters the market later, so checks against the last price are skipped.
#pragma once

#include <cstdint>

#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "engine/state/new_order.h"

namespace lockstep {

// Checks 4 to 21 for a spot order of any kind. Sets the price of a pegged order, and of a stop
// without a limit.
[[nodiscard]] RejectReason CheckSpotOrder(const EngineState& state, AccountSlot account,
                                          const Symbol& symbol, OrderRequest& request,
                                          bool is_pending);

// Checks 4 to 21 for an order with a trigger. Sets the price of a stop without a limit.
[[nodiscard]] RejectReason CheckStopOrder(const EngineState& state, const Symbol& symbol,
                                          OrderRequest& request, bool is_pending);

// Rejects a stop that would trigger immediately, or that has no last price to watch.
[[nodiscard]] RejectReason CheckStopPrice(const Symbol& symbol, const OrderRequest& request);

// Whether an order from a snapshot or a migration may have this display quantity and hidden lots.
[[nodiscard]] bool IsValidIceberg(const Order& order, Stage stage, std::int64_t display_lots,
                                  std::int64_t hidden_lots);

// A taker visits each slice, so an iceberg must not grow beyond kMaxParts. Requires an iceberg.
[[nodiscard]] RejectReason CheckIcebergReplacement(const EngineState& state, OrderSlot slot,
                                                   const Replacement& replacement);

}  // namespace lockstep
