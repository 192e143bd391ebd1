// The steps with which a Coordinator moves a symbol from one cluster to another: docs/matching.md,
// "Moves of symbols". The answer is what this log says of the symbol afterwards.
#pragma once

#include "gateway/admin/actions/admin_action.h"
#include "gateway/api/parameter_reader.h"

namespace lockstep {

// POST /admin/v1/moves/step: symbolId, number, step, cluster (the other one), parts and hash.
[[nodiscard]] AdminAction MakeMoveStep(const ActionRequest& request, ParameterReader& reader);
// POST /admin/v1/moves/import: symbolId, number, list (parts as hexadecimal text, one behind the
// other), first (the number of the first of them; without it they are remembered requests).
[[nodiscard]] AdminAction MakeMoveImport(const ActionRequest& request, ParameterReader& reader);

}  // namespace lockstep
