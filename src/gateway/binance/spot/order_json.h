// Orders and fills in the dialect's JSON. The order of keys is Binance's.
#pragma once

#include <cstdint>
#include <functional>
#include <span>
#include <string_view>

#include "gateway/binance/common/order_request.h"
#include "history/api/history.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

// The answer to a new order: ACK, RESULT or FULL.
void WritePlaced(JsonWriter& json, const StoredOrder& order, std::span<const StoredFill> fills,
                 const ReferenceData& reference, ResponseType response_type);

// The answer to a cancel. `cancel_id` is the cancel's own client order id.
void WriteCancelled(JsonWriter& json, const StoredOrder& order, std::string_view cancel_id,
                    const ReferenceData& reference);

// The answer to an amend. `old_client_order_id`: the order's id before the amend.
void WriteAmended(JsonWriter& json, const StoredOrder& order, std::uint64_t execution_id,
                  std::string_view old_client_order_id, const ReferenceData& reference);

// An order in the answer to a query.
void WriteStored(JsonWriter& json, const StoredOrder& order, const ReferenceData& reference);

// A list of orders. `write_reports` writes what orderReports has; null: this answer has none.
void WriteOrderList(JsonWriter& json, const StoredOrderList& list, const ReferenceData& reference,
                    const std::function<void()>& write_reports = nullptr);

// A row of myTrades.
void WriteMyTrade(JsonWriter& json, const StoredFill& fill, const ReferenceData& reference);

// The answer of myPreventedMatches. What both orders report of a match is one row.
void WritePreventedMatches(JsonWriter& json, std::span<const StoredPrevention> preventions,
                           const SymbolInfo& symbol);

// A row of order/amendments.
void WriteAmendment(JsonWriter& json, const StoredAmendment& amendment, OrderId order_id,
                    const SymbolInfo& symbol);

}  // namespace lockstep
