// The acts that make a symbol a perpetual contract, change its terms, and delist it.
#pragma once

#include "gateway/admin/actions/admin_action.h"

namespace lockstep {

[[nodiscard]] AdminAct MakeContract(const ActRequest& request, ParameterReader& reader);
[[nodiscard]] AdminAct MakeDelisting(const ActRequest& request, ParameterReader& reader);

}  // namespace lockstep
