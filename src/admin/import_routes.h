// The endpoints under /admin/v1/import.
//
// A batch is not atomic: a rejected row does not undo the others. Each row is safe to repeat.
// Threads: the trading loop.
#pragma once

#include <string_view>

#include "admin/actions/admin_action.h"
#include "admin/api/admin_endpoint.h"
#include "gateway/api/api_call.h"
#include "gateway/api/engine_queries.h"
#include "gateway/api/parameter_reader.h"
#include "protocol/reference_data.h"

namespace lockstep {

[[nodiscard]] bool IsImportAction(AdminEndpointId endpoint);
// As MakeAction.
[[nodiscard]] AdminAction MakeImportAction(const ActionRequest& request, ParameterReader& reader,
                                           const ReferenceData& reference);

// Responds with the free room, an import's credited balances, or the deposit addresses.
void ShowImportState(const ApiCall& call, ParameterReader& reader, const ReferenceData& reference,
                     EngineQueries& queries);

}  // namespace lockstep
