// The acts that make a symbol a perpetual contract, change its terms, and delist it.
#pragma once

#include "gateway/admin/actions/admin_action.h"

namespace lockstep {

[[nodiscard]] AdminAction MakeContract(const ActionRequest& request, ParameterReader& reader);
[[nodiscard]] AdminAction MakeDelisting(const ActionRequest& request, ParameterReader& reader);

}  // namespace lockstep
