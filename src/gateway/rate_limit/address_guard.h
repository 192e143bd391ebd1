// Rate limits each address on the HTTP port: counts its requests to all routes, and rejects an
// address that is over a limit (429) or banned (418).
//
// A ban covers every path except the exchange's internal ones (kInternalPaths in the .cc) and the
// health probes, which bypass this class. REST and the WebSocket API charge their published weights
// themselves. /metrics and stream handshakes count only as raw requests, so that a mass reconnect
// is not mistaken for an attack. Every other request has weight 1.
// Cancels, closing orders, index prices and operators' requests are exempt from limits and bans.
//
// Threads: the trading loop.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string_view>
#include <utility>

#include "gateway/api/api_call.h"
#include "gateway/api/endpoint.h"
#include "gateway/api/parameters.h"
#include "gateway/gateway_counters.h"
#include "gateway/rate_limit/rate_limits.h"
#include "net/web_handler.h"

namespace lockstep {

// Adds the weight that the address has used in this minute, under both header names that clients
// read.
void AddUsedWeight(HttpReply& reply, std::uint64_t weight);

class AddressGuard {
 public:
  using IsOperator = std::function<bool(const HttpRequest&)>;

  // `limits` and `banned` must outlive this object.
  AddressGuard(RateLimits& limits, Counter& banned, IsOperator is_operator = nullptr)
      : limits_(limits), banned_(banned), is_operator_(std::move(is_operator)) {}

  // Call before routing a request. Returns the error response if the request is rejected.
  [[nodiscard]] std::optional<HttpReply> Refuse(const HttpRequest& request);
  // Like Refuse, but checks only for a ban and counts nothing.
  [[nodiscard]] std::optional<HttpReply> RejectIfBanned(const HttpRequest& request) const;

  // Counts a request. Returns the error response if a limit is exceeded.
  [[nodiscard]] std::optional<ApiResponse> ChargeWeight(std::string_view address,
                                                        std::uint32_t weight, std::int64_t wall_ns);
  // The same for an API request. `endpoint` is null if the request is invalid.
  [[nodiscard]] std::optional<ApiResponse> ChargeRequest(std::string_view address,
                                                         const Endpoint* endpoint,
                                                         Parameters& parameters,
                                                         std::int64_t wall_ns);

 private:
  [[nodiscard]] HttpReply ReplyTo(const HttpRequest& request, ApiResponse rejection) const;

  RateLimits& limits_;
  Counter& banned_;  // banned addresses
  IsOperator is_operator_;
};

}  // namespace lockstep
