// GET /admin/v1/risk: open interest, and the accounts nearest to liquidation.
//
// The engine rates its accounts a page at a time, between orders, so the report is not atomic.
// Lifetime: `reference` and `queries` must outlive the response.
// Threads: the trading loop.
#pragma once

#include "gateway/api/api_call.h"
#include "gateway/api/engine_queries.h"
#include "protocol/reference_data.h"

namespace lockstep {

void ShowRisk(const ApiCall& call, ParameterReader& reader, const ReferenceData& reference,
              EngineQueries& queries);

}  // namespace lockstep
