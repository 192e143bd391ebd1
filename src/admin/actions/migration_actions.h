// The admin actions with which a Coordinator migrates a symbol between clusters
// (docs/reference/matching.md). Each response reports the symbol's resulting migration state in
// this cluster's log.
#pragma once

#include "admin/actions/admin_action.h"
#include "gateway/api/parameter_reader.h"

namespace lockstep {

// POST /admin/v1/moves/step: symbolId, number, step, cluster (the other cluster), parts and hash.
[[nodiscard]] AdminAction MakeMigrationStep(const ActionRequest& request, ParameterReader& reader);
// POST /admin/v1/moves/import: symbolId, number, copier (identifies the Coordinator that is
// copying), and the parts: either packed and count (packed_parts.h), or list (concatenated,
// hex-encoded).
[[nodiscard]] AdminAction MakeMigrationImport(const ActionRequest& request,
                                              ParameterReader& reader);

}  // namespace lockstep
