// An account's fee rates as Binance JSON.
#pragma once

#include "gateway/api/engine_queries.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

// The response of account/commission.
void WriteCommission(JsonWriter& json, const SymbolInfo& symbol, const AccountProfileInfo& profile);

// One element of asset/tradeFee, with the same rates.
void WriteTradeFee(JsonWriter& json, const SymbolInfo& symbol, const AccountProfileInfo& profile);

// The response of order/test with computeCommissionRates.
void WriteOrderCommission(JsonWriter& json, const SymbolInfo& symbol,
                          const AccountProfileInfo& profile);

}  // namespace lockstep
