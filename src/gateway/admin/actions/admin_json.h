// Assets, symbols and requests as the admin API writes them: members of an object that the caller
// has opened.
#pragma once

#include <string>

#include "gateway/api/parameters.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

void WriteAssetMembers(JsonWriter& json, const AssetInfo& asset);
// A filter that is off is 0.
void WriteSymbolMembers(JsonWriter& json, const SymbolInfo& symbol);

// {"symbol":"BTCUSDT",…}: the parameters as text, without those that only authorize the request.
[[nodiscard]] std::string ParametersJson(const Parameters& parameters);

}  // namespace lockstep
