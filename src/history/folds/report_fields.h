// Converts execution reports, order list reports and position updates into history's records.
//
// Threads: pure.
#pragma once

#include "history/api/history.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/OrderListReport.h"
#include "protocol/order_attributes.h"

namespace lockstep {

// Sets `order` to its state after the report, except for its ids and client order ids. SBE data
// fields can be read only once and in order, so the caller reads them afterwards.
void ReadState(sbe::ExecutionReport& report, StoredOrder& order);
void ReadState(sbe::ExecutionReport& report, const OrderAttributes& attributes, StoredOrder& order);

[[nodiscard]] StoredOrderList OrderListOf(sbe::OrderListReport& report);

// The amendment in the report of an AmendOrder. Empty for other reports, and under older rules,
// whose reports lack the details.
[[nodiscard]] std::optional<StoredAmendment> AmendmentOf(sbe::ExecutionReport& report,
                                                         const StoredOrder& order,
                                                         std::string_view old_client_order_id);

// The prevented match in a TRADE_PREVENTION report. Empty for other reports, and under older rules,
// which give the match no id.
[[nodiscard]] std::optional<StoredPrevention> PreventionOf(sbe::ExecutionReport& report);

[[nodiscard]] StoredFill FillOf(sbe::ExecutionReport& report);
[[nodiscard]] StoredFill FillOf(sbe::ExecutionReport& report, const OrderAttributes& attributes);

// The closing in the update of a takeover, deleveraging or delisting.
[[nodiscard]] StoredClosing ClosingOf(sbe::HoldingUpdate& update);

}  // namespace lockstep
