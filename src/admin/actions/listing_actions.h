// Admin actions that change what is listed: they turn a symbol into a perpetual contract, change
// its spec, delist a contract or a spot symbol, and rename an asset.
#pragma once

#include <optional>

#include "admin/actions/admin_action.h"

namespace lockstep {

[[nodiscard]] AdminAction MakeContract(const ActionRequest& request, ParameterReader& reader);
[[nodiscard]] AdminAction MakeContractDelisting(const ActionRequest& request,
                                                ParameterReader& reader);

// `delistTime` is NOW, a future time, or NEVER, which revokes a delisting.
[[nodiscard]] AdminAction MakeSpotDelisting(const ActionRequest& request, ParameterReader& reader);
// For AdminAction::explain, in an action that a delisted symbol refuses.
[[nodiscard]] std::optional<ApiError> ExplainDelisted(const StepOutcome& outcome);

// `reference` must outlive the action.
[[nodiscard]] AdminAction MakeRenaming(const ActionRequest& request, ParameterReader& reader,
                                       const ReferenceData& reference);
// For AdminAction::explain, in an action that gives an asset this name.
[[nodiscard]] std::optional<ApiError> ExplainFormerName(const StepOutcome& outcome,
                                                        const ReferenceData& reference,
                                                        const std::string& name);

}  // namespace lockstep
