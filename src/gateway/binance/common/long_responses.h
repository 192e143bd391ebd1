// Limits for the list of a cancel-all, which grows with the account's open orders.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "gateway/api/api_call.h"

namespace lockstep {

// A longer body is neither cached nor copied, and does not fit into a WebSocket's backlog.
inline constexpr std::size_t kMaxCopiedResponseBytes = (std::size_t{8} << 20U) - 1'024;
// Enough for more than a million orders.
inline constexpr std::size_t kMaxCancelListBytes = std::size_t{512} << 20U;
// The longest list that a duplicate request gets, because history rebuilds it in one step.
inline constexpr std::int64_t kMaxRebuiltCancels = 5'000;

// The final response to a request that succeeded, but whose result cannot be sent.
[[nodiscard]] inline ApiResponse WithoutResult(const std::string& text) {
  return {.status = 409, .body = R"({"code":-1006,"msg":")" + text + "\"}"};
}

[[nodiscard]] inline ApiResponse CancelledWithoutList(std::uint64_t count) {
  return WithoutResult("All " + std::to_string(count) +
                       " orders were cancelled, but this response cannot list them.");
}

}  // namespace lockstep
