// Writes the fields that describe an order, which live reports and status reports share.
//
// Threads: any.
#pragma once

#include <cstdint>

#include "gateway/fix/codec/message_writer.h"
#include "protocol/reference_data.h"
#include "protocol/sessions.h"

namespace lockstep::fix::standard {

// `status` is the schema's OrderStatus.
[[nodiscard]] char OrdStatusOf(std::uint8_t status);

// Writes the order's id, status, parameters and totals, but not its client id. `expires_s` is the
// Unix time at which a good-till-date order expires.
void WriteOrderFields(const OrderSummary& order, const SymbolInfo& symbol, MessageWriter& writer,
                      std::int64_t expires_s = 0);

// Writes quote / lots, rounded to ten decimals, or 0 without lots.
void WriteAveragePrice(TagText field, std::int64_t quote, std::int64_t lots,
                       const SymbolInfo& symbol, MessageWriter& writer);

}  // namespace lockstep::fix::standard
