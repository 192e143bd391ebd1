// The text of a SessionReject with TOO_MANY_REQUESTS for an order beyond its customer's limit.
// A client should not resend that order by itself: it would overtake later cancels, seconds late.
#pragma once

#include <string_view>

namespace lockstep {

inline constexpr std::string_view kOrderLimitText = "too many new orders";

}  // namespace lockstep
