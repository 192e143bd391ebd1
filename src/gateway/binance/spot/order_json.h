// Spot orders, order lists and fills as Binance JSON, for responses and stream events. The key
// order matches Binance's.
#pragma once

#include <cstdint>
#include <functional>
#include <span>
#include <string_view>

#include "gateway/binance/common/order_request.h"
#include "history/api/history.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

// The response to a new order: ACK, RESULT or FULL.
void WritePlaced(JsonWriter& json, const StoredOrder& order, std::span<const StoredFill> fills,
                 const ReferenceData& reference, ResponseType response_type);

// The response to a cancel. `cancel_id` is the cancel's own client order id.
void WriteCancelled(JsonWriter& json, const StoredOrder& order, std::string_view cancel_id,
                    const ReferenceData& reference);

// The response to an amend. `old_client_order_id` is the order's id before the amend.
void WriteAmended(JsonWriter& json, const StoredOrder& order, std::uint64_t execution_id,
                  std::string_view old_client_order_id, const ReferenceData& reference);

void WriteQueriedOrder(JsonWriter& json, const StoredOrder& order, const ReferenceData& reference);

// The stream event executionReport. `now_ns` is the event time ("E").
void WriteExecutionReport(JsonWriter& json, sbe::ExecutionReport& report, const SymbolInfo& symbol,
                          const ReferenceData& reference, std::int64_t now_ns);

// An order list. `write_reports` writes the elements of orderReports; null omits that member.
void WriteOrderList(JsonWriter& json, const StoredOrderList& list, const ReferenceData& reference,
                    const std::function<void()>& write_reports = nullptr);

// A row of myTrades.
void WriteMyTrade(JsonWriter& json, const StoredFill& fill, const ReferenceData& reference);

// The response of myPreventedMatches. The two orders' reports of one match form one row.
void WritePreventedMatches(JsonWriter& json, std::span<const StoredPrevention> preventions,
                           const SymbolInfo& symbol);

// A row of order/amendments.
void WriteAmendment(JsonWriter& json, const StoredAmendment& amendment, OrderId order_id,
                    const SymbolInfo& symbol);

}  // namespace lockstep
