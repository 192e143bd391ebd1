// Admin actions that transfer funds between clusters: an operator's transfer for an account, and
// the steps with which a Coordinator funds waiting orders and completes all transfers.
#pragma once

#include "admin/actions/admin_action.h"
#include "gateway/api/parameter_reader.h"
#include "protocol/reference_data.h"

namespace lockstep {

// POST /admin/v1/transfer: accountId, asset, amount, to (a cluster).
[[nodiscard]] AdminAction MakeTransfer(const ActionRequest& request, ParameterReader& reader,
                                       const ReferenceData& reference);
// POST /admin/v1/transfers/shortfalls: arrived and empty (comma-separated ids) report shortfalls
// for which funds were found or not. Without both, it takes the new shortfalls. Nothing is logged.
[[nodiscard]] AdminAction MakeShortfallStep(const ActionRequest& request, ParameterReader& reader);
// POST /admin/v1/transfers/out: target (a cluster), list (the target's shortfalls, as JSON).
[[nodiscard]] AdminAction MakeTransfersOut(const ActionRequest& request, ParameterReader& reader);
// POST /admin/v1/transfers/in: source (a cluster), settled (a number), list (the source's
// TransferList, as JSON).
[[nodiscard]] AdminAction MakeTransfersIn(const ActionRequest& request, ParameterReader& reader);
// POST /admin/v1/transfers/end: target (a cluster), credited and refused (comma-separated transfer
// numbers).
[[nodiscard]] AdminAction MakeTransfersEnd(const ActionRequest& request, ParameterReader& reader);

}  // namespace lockstep
