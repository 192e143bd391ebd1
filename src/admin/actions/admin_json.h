// The admin API's JSON for assets, symbols and requests. The Write functions add members to an
// object that the caller has opened.
#pragma once

#include <string>

#include "gateway/api/parameters.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

void WriteAssetMembers(JsonWriter& json, const AssetInfo& asset);
// Writes nothing for an asset that was never renamed.
void WriteFormerNames(JsonWriter& json, const ReferenceData& reference, AssetId asset);
void WriteSymbolStatusMembers(JsonWriter& json, const SymbolInfo& symbol);
// A disabled filter is written as 0.
void WriteSymbolMembers(JsonWriter& json, const SymbolInfo& symbol);

// Returns the parameters as a JSON object, {"symbol":"BTCUSDT",…}, without the authentication ones.
[[nodiscard]] std::string ParametersJson(const Parameters& parameters);

}  // namespace lockstep
