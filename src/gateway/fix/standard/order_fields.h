// Writes the fields that describe an order, which live reports and status reports share.
//
// Threads: any.
#pragma once

#include <cstdint>

#include "gateway/fix/codec/message_writer.h"
#include "lockstep_sbe/OrderStatus.h"
#include "protocol/reference_data.h"
#include "protocol/sessions.h"

namespace lockstep::fix::standard {

// `status` is the schema's OrderStatus.
[[nodiscard]] char OrdStatusOf(std::uint8_t status);
[[nodiscard]] constexpr bool IsEndedStatus(std::uint8_t status) {
  return status == sbe::OrderStatus::FILLED || status == sbe::OrderStatus::CANCELED ||
         status == sbe::OrderStatus::EXPIRED || status == sbe::OrderStatus::EXPIRED_IN_MATCH;
}

// Writes the order's id, status, parameters and totals, but not its client id.
void WriteOrderFields(const OrderSummary& order, const SymbolInfo& symbol, MessageWriter& writer);

// Writes quote / lots, rounded to ten decimals, or 0 without lots.
void WriteAveragePrice(TagText field, std::int64_t quote, std::int64_t lots,
                       const SymbolInfo& symbol, MessageWriter& writer);

}  // namespace lockstep::fix::standard
