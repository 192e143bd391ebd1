// The text of a SessionReject with TOO_MANY_REQUESTS for an order beyond its customer's limit.
// Do not resend that order automatically: it would arrive seconds late, behind later cancels.
#pragma once

#include <string_view>

namespace lockstep {

inline constexpr std::string_view kOrderLimitText = "too many new orders";

}  // namespace lockstep
