// Events of the user data stream in the dialect's JSON.
#pragma once

#include <cstdint>

#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/OrderListReport.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

// `now_ns`: the time of sending ("E").
void WriteExecutionReport(JsonWriter& json, sbe::ExecutionReport& report, const SymbolInfo& symbol,
                          const ReferenceData& reference, std::int64_t now_ns);

void WriteListStatus(JsonWriter& json, sbe::OrderListReport& report, const SymbolInfo& symbol,
                     std::int64_t now_ns);
void WriteStreamTerminated(JsonWriter& json, std::int64_t now_ns);

}  // namespace lockstep
