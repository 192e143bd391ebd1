// What a node and a reader agree on besides the events: the route, and its own error codes.
#pragma once

#include <cstdint>
#include <string_view>

namespace lockstep {

inline constexpr std::string_view kEventStreamPath = "/events/v1/stream";
inline constexpr std::int64_t kMaxEventWaitMs = 10'000;

inline constexpr int kCursorTooOldCode = -9'201;
inline constexpr int kCursorForkedCode = -9'202;

}  // namespace lockstep
