// Turns commands into the engine's requests, as the active rules see them.
//
// A newer gateway may fill in fields that the active rules do not know, and an older replica would
// ignore those fields. This is the one place that clears them, so that all replicas agree. Nothing
// here validates: the results may hold any value. Text fields point into the command.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "engine/book/records.h"
#include "engine/state/new_order.h"
#include "lockstep_sbe/CancelAll.h"
#include "lockstep_sbe/PlaceOrderList.h"
#include "lockstep_sbe/SymbolFilters.h"
#include "protocol/symbol_limits.h"

namespace lockstep {

// The fixed fields of a NewOrder or a CancelReplace, without the client order id and attributes.
template <class Codec>
[[nodiscard]] OrderRequest DecodeOrder(const Codec& codec) {
  return {.price_ticks = codec.price(),
          .quantity_lots = codec.quantity(),
          .quote_quantity = codec.quoteQuantity(),
          .side = codec.sideRaw(),
          .type = codec.orderTypeRaw(),
          .time_in_force = codec.timeInForceRaw(),
          .self_trade_prevention = codec.selfTradePreventionRaw(),
          .client_id = {}};
}

// Reads the attributes that follow the command's `data_fields` text fields into `request`. Ignores
// the attributes that only reports carry.
[[gnu::noinline]] void DecodeAttributes(std::uint32_t rules, std::span<const std::byte> command,
                                        int data_fields, OrderRequest& request);

// Requires that none of the codec's text fields has been read yet.
[[nodiscard]] OrderListRequest DecodeOrderList(std::uint32_t rules, sbe::PlaceOrderList& codec);

// The side whose orders a CancelAll cancels; 0 means both.
[[nodiscard]] std::uint8_t DecodeCancelSide(std::uint32_t rules, const sbe::CancelAll& codec);

// These two read a CreateSymbol or a SetSymbolRules.
[[nodiscard]] Filters DecodeFilters(std::uint32_t rules, const sbe::SymbolFilters& filters);
[[nodiscard]] SymbolLimits DecodeSymbolLimits(std::uint32_t rules,
                                              std::span<const std::byte> command);

}  // namespace lockstep
