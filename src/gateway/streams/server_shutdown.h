// Binance's serverShutdown event, which tells a WebSocket's client to reconnect.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/time_units.h"

namespace lockstep {

inline constexpr std::string_view kApiShutdownStart = R"({"event":{"e":"serverShutdown")";

[[nodiscard]] inline std::string StreamShutdownEvent(std::int64_t wall_ns, bool is_combined,
                                                     bool microseconds = false) {
  const std::string event = R"({"e":"serverShutdown","E":)" +
                            std::to_string(wall_ns / (microseconds ? kNsPerUs : kNsPerMs)) + "}";
  return is_combined ? R"({"stream":"!serverShutdown","data":)" + event + "}" : event;
}

[[nodiscard]] inline std::string ApiShutdownEvent(std::int64_t wall_ns, bool microseconds) {
  return R"({"event":)" + StreamShutdownEvent(wall_ns, false, microseconds) + "}";
}

}  // namespace lockstep
