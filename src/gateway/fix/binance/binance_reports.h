// Writes the engine's reports on spot orders in Binance's dialect. Each function begins a message
// and writes its body, with only the tags and values that Binance's dictionary has.
//
// Cost: only a generated ClOrdID and a ListStatus allocate.
// Threads: any.
#pragma once

#include <string_view>

#include "gateway/fix/codec/message_writer.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/OrderListReport.h"
#include "protocol/reference_data.h"

namespace lockstep::fix::binance {

// `cancel_id` is the ClOrdID of a cancel whose command has none. If it is empty too, the report gets
// the same generated id as in the user data stream.
void WriteOrderReport(MessageWriter& writer, sbe::ExecutionReport& report, const SymbolInfo& symbol,
                      const ReferenceData& reference, std::string_view cancel_id);

void WriteListReport(MessageWriter& writer, sbe::OrderListReport& report, const SymbolInfo& symbol);

}  // namespace lockstep::fix::binance
