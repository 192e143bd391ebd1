// Shows an operator one account on this cluster.
//
// Threads: the trading loop.
#pragma once

#include "gateway/api/api_call.h"
#include "gateway/api/engine_queries.h"
#include "protocol/reference_data.h"

namespace lockstep {

// Responds with the status, fees and balances. An overview adds open orders, the futures wallet and
// positions. `reference` must outlive the queries.
void ShowAccount(const ApiCall& call, ParameterReader& reader, const ReferenceData& reference,
                 EngineQueries& queries, bool is_overview);

}  // namespace lockstep
