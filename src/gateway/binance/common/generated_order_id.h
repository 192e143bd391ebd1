// Client order ids for orders without one from the client: 22 letters and digits that look random.
// They are computed from the request id and `salt` only, so a repeated request and the user data
// stream show the same id.
#pragma once

#include <cstdint>
#include <string>

#include "base/strong_id.h"

namespace lockstep {

// For the cancel that is part of a cancelReplace. A cancel of many orders uses each order's id, all
// other commands 0.
inline constexpr std::uint64_t kCancelReplaceSalt = UINT64_MAX;

[[nodiscard]] std::string MakeClientOrderId(const RequestId& id, std::uint64_t salt);

}  // namespace lockstep
