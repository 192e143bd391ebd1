// Admin actions on custody terms, deposits, withdrawals and the operator's own funds.
// docs/operate/custody.md lists the parameters.
#pragma once

#include "admin/actions/admin_action.h"
#include "protocol/custody.h"

namespace lockstep {

// Fails for any other endpoint.
[[nodiscard]] AdminAction MakeCustodyAction(const ActionRequest& request, ParameterReader& reader,
                                            const ReferenceData& reference);

void WriteTermsMembers(JsonWriter& json, const AssetInfo& asset, const NetworkTerms& terms,
                       const NetworkRules& rules);

}  // namespace lockstep
