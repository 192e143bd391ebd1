// /admin/v1/timeline, which Coordinators and `lockstep admin reconcile` call.
//
// Threads: the trading loop.
#pragma once

#include <cstdint>

#include "admin/actions/admin_action.h"
#include "gateway/api/api_call.h"
#include "gateway/api/engine_queries.h"
#include "gateway/api/parameter_reader.h"

namespace lockstep {

// Responds with a page of ClusterFacts, or with receipts. `queries` must outlive the response.
void ShowTimeline(const ApiCall& call, ParameterReader& reader, EngineQueries& queries,
                  std::int64_t key_age_ns);

[[nodiscard]] AdminAction MakeTimelineStep(const ActionRequest& request, ParameterReader& reader);

}  // namespace lockstep
