// Futures positions, accounts and balances as Binance JSON. Units are those of AccountPosition.
#pragma once

#include <cstdint>

#include "gateway/api/engine_queries.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

// `version` is the one in the path. Version 2 has more members, and also lists unused contracts.
void WritePositionRisk(JsonWriter& json, const AccountPosition& position, const SymbolInfo& symbol,
                       int version, std::int64_t time_ns);
void WriteFuturesAccount(JsonWriter& json, const AccountPositions& account,
                         const ReferenceData& reference, int version, std::int64_t time_ns);
void WriteFuturesBalance(JsonWriter& json, const AccountPositions& account,
                         const ReferenceData& reference, std::int64_t time_ns);

}  // namespace lockstep
