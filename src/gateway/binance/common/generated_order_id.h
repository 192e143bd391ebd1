// Generates a client order id when the client sends none: 22 random-looking letters and digits. The
// id depends only on the request id and `salt`, so a duplicate request and the user data stream
// show the same id.
#pragma once

#include <cstdint>
#include <string>

#include "base/strong_id.h"

namespace lockstep {

// The salt for the cancel half of a cancelReplace. A mass cancel uses each order's id as the salt.
inline constexpr std::uint64_t kCancelReplaceSalt = UINT64_MAX;

[[nodiscard]] std::string GenerateClientOrderId(const RequestId& id, std::uint64_t salt);

}  // namespace lockstep
