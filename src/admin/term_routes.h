// GET and POST /admin/v1/terms.
//
// A POST is not atomic: a rejected term does not undo the others. Each term is safe to repeat.
// Threads: the trading loop.
#pragma once

#include "admin/actions/admin_action.h"
#include "gateway/api/api_call.h"
#include "gateway/api/engine_queries.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/shares/customer_limits.h"
#include "protocol/reference_data.h"

namespace lockstep {

// As MakeAction.
[[nodiscard]] AdminAction MakeTermCopies(const ActionRequest& request, ParameterReader& reader,
                                         const ReferenceData& reference);

// `reference` and `limits` must outlive the query.
void ShowTerms(const ApiCall& call, ParameterReader& reader, const ReferenceData& reference,
               EngineQueries& queries, const CustomerLimits& limits);

}  // namespace lockstep
