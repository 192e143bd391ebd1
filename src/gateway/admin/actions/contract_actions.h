// Admin actions that turn a symbol into a perpetual contract, change its spec, and delist it.
#pragma once

#include "gateway/admin/actions/admin_action.h"

namespace lockstep {

[[nodiscard]] AdminAction MakeContract(const ActionRequest& request, ParameterReader& reader);
[[nodiscard]] AdminAction MakeDelisting(const ActionRequest& request, ParameterReader& reader);

}  // namespace lockstep
