// Dry runs of CREATE_ASSET and CREATE_SYMBOL. Each takes the action's parameters, changes nothing,
// and responds with the scales and their ceilings, or with the error that the action would get.
// Threads: the trading loop.
#pragma once

#include "gateway/api/api_call.h"
#include "gateway/api/parameter_reader.h"
#include "protocol/reference_data.h"

namespace lockstep {

// GET /admin/v1/preview/asset. Needs only `asset`, and also describes an existing one, unless
// `scale` or `assetId` differs.
void PreviewAsset(const ApiCall& call, ParameterReader& reader, const ReferenceData& reference);
// GET /admin/v1/preview/symbol. `baseScale` and `quoteScale` stand in for assets that do not exist.
void PreviewSymbol(const ApiCall& call, ParameterReader& reader, const ReferenceData& reference);

}  // namespace lockstep
