// The fields of reports as history's records hold them.
//
// Threads: pure.
#pragma once

#include "history/api/history.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/OrderListReport.h"

namespace lockstep {

// Sets the order's state after the report. Its ids and client order ids stay unchanged: SBE data
// fields can be read only once and in their order, so the caller reads them afterwards.
void ReadState(sbe::ExecutionReport& report, StoredOrder& order);

[[nodiscard]] StoredOrderList OrderListOf(sbe::OrderListReport& report);

// What a report of an AmendOrder announces. Nothing: under older rules it does not say enough, or it is
// another report.
[[nodiscard]] std::optional<StoredAmendment> AmendmentOf(sbe::ExecutionReport& report,
                                                         const StoredOrder& order,
                                                         std::string_view old_client_order_id);

// What a report of the type TRADE_PREVENTION announces. Nothing: under older rules the match has no id, or it
// is another report.
[[nodiscard]] std::optional<StoredPrevention> PreventionOf(sbe::ExecutionReport& report);

// The fill that a report of the type TRADE announces.
[[nodiscard]] StoredFill FillOf(sbe::ExecutionReport& report);

}  // namespace lockstep
