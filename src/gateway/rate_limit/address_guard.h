// Limits each address on the HTTP port: counts its requests to all routes, and refuses an address
// that sends too many (429) or is banned (418).
//
// A ban holds for every path except those that the exchange's own nodes use (kMembers in the .cc)
// and the health probes, which do not come here. REST and the WebSocket API count their published
// weights themselves. Every other request has weight 1. For /metrics and stream handshakes only raw
// requests count, so that many clients that reconnect at once are not taken for an attack.
//
// Threads: the trading loop.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "gateway/api/api_call.h"
#include "gateway/gateway_counters.h"
#include "gateway/rate_limit/rate_limits.h"
#include "net/web_handler.h"

namespace lockstep {

// Writes the weight that the client's address has used in the current minute, under both names that
// clients read.
void AddUsedWeight(HttpReply& reply, std::uint64_t weight);

class AddressGuard {
 public:
  // Both outlive this.
  AddressGuard(RateLimits& limits, Counter& banned) : limits_(limits), banned_(banned) {}

  // To be called before a request reaches its route. Returns the answer if the request is refused.
  [[nodiscard]] std::optional<HttpReply> Refuse(const HttpRequest& request);
  // The same for bans only; counts nothing.
  [[nodiscard]] std::optional<HttpReply> RefuseBanned(const HttpRequest& request) const;

  // Counts a request. Returns the answer if a limit is exceeded.
  [[nodiscard]] std::optional<ApiResponse> TakeWeight(std::string_view address,
                                                      std::uint32_t weight, std::int64_t wall_ns);

 private:
  [[nodiscard]] HttpReply ReplyTo(const HttpRequest& request, ApiResponse refusal) const;

  RateLimits& limits_;
  Counter& banned_;  // banned addresses
};

}  // namespace lockstep
