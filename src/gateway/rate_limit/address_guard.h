// Rate limits each address on the HTTP port: counts its requests to all routes, and rejects an
// address that is over a limit (429) or banned (418).
//
// A ban covers every path except the exchange's internal ones (kInternalPaths in the .cc) and the
// health probes, which bypass this class. REST and the WebSocket API charge their published weights
// themselves. /metrics and stream handshakes count only as raw requests, so that a mass reconnect
// is not mistaken for an attack. Every other request has weight 1.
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

// Adds the weight that the address has used in this minute, under both header names that clients
// read.
void AddUsedWeight(HttpReply& reply, std::uint64_t weight);

class AddressGuard {
 public:
  // `limits` and `banned` must outlive this object.
  AddressGuard(RateLimits& limits, Counter& banned) : limits_(limits), banned_(banned) {}

  // Call before routing a request. Returns the error response if the request is rejected.
  [[nodiscard]] std::optional<HttpReply> Refuse(const HttpRequest& request);
  // Like Refuse, but checks only for a ban and counts nothing.
  [[nodiscard]] std::optional<HttpReply> RejectIfBanned(const HttpRequest& request) const;

  // Counts a request. Returns the error response if a limit is exceeded.
  [[nodiscard]] std::optional<ApiResponse> ChargeWeight(std::string_view address,
                                                        std::uint32_t weight, std::int64_t wall_ns);

 private:
  [[nodiscard]] HttpReply ReplyTo(const HttpRequest& request, ApiResponse rejection) const;

  RateLimits& limits_;
  Counter& banned_;  // banned addresses
};

}  // namespace lockstep
