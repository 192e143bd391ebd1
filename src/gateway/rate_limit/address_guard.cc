#include "gateway/rate_limit/address_guard.h"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "base/strings.h"
#include "base/time_units.h"
#include "gateway/api/api_error.h"
#include "gateway/rate_limit/request_weight.h"
#include "gateway/shares/demand.h"

namespace lockstep {
namespace {

// Nodes, edges and Coordinators use these paths, and must keep working when they share an address
// with a banned client. The requests are cheap to serve, and all except the status are sealed or
// signed.
constexpr std::array<std::string_view, 6> kInternalPaths = {
    "/cluster",        "/coordinator",        "/auth/v1/feed",
    "/admin/v1/moves", "/admin/v1/transfers", "/admin/v1/timeline"};
constexpr std::array<std::string_view, 7> kSelfChargingPaths = {
    "/api", "/sapi", "/fapi", "/futures", "/dapi", "/ws-api", "/ws-fapi"};
constexpr std::array<std::string_view, 7> kWeightlessPaths = {
    "/ws", "/stream", "/fstream", "/public", "/market", "/sbe", "/metrics"};

template <std::size_t kCount>
bool IsOneOf(const std::array<std::string_view, kCount>& roots, std::string_view path) {
  return std::ranges::any_of(roots,
                             [path](std::string_view root) { return IsAtOrBelow(path, root); });
}

bool IsUrgentRequest(const HttpRequest& request) {
  const Endpoint* const endpoint = FindEndpoint(request.method(), request.path()).endpoint;
  Parameters parameters;
  return endpoint != nullptr && !parameters.AddUrlEncoded(request.query(), request.body()) &&
         LaneOfRequest(*endpoint, parameters) == Lane::kUrgent;
}

ApiResponse BannedResponse(const RateLimits::Rejection& ban) {
  ApiResponse response =
      ErrorResponse(MakeError(ErrorKind::kBanned, std::to_string(ban.banned_until_ns / kNsPerMs)));
  response.retry_after_s = ban.wait_s;
  return response;
}

}  // namespace

void AddUsedWeight(HttpReply& reply, std::uint64_t weight) {
  reply.headers.emplace_back("X-MBX-USED-WEIGHT", std::to_string(weight));
  reply.headers.emplace_back("X-MBX-USED-WEIGHT-1M", std::to_string(weight));
}

std::optional<HttpReply> AddressGuard::Refuse(const HttpRequest& request) {
  const std::string_view path = request.path();
  if (IsOneOf(kInternalPaths, path)) {
    return std::nullopt;
  }
  if (IsOneOf(kSelfChargingPaths, path)) {
    auto rejected = RejectIfBanned(request);
    return rejected && !IsUrgentRequest(request) ? std::move(rejected) : std::nullopt;
  }
  // A reader that follows the event stream asks far more often than an address may.
  if (is_operator_ && IsAtOrBelow(path, "/events") && is_operator_(request)) {
    return std::nullopt;
  }
  if (is_operator_ && (IsAtOrBelow(path, "/admin") || IsAtOrBelow(path, "/node")) &&
      limits_.IsExhausted(request.peer_address(), request.received_ns()) && is_operator_(request)) {
    return std::nullopt;
  }
  auto rejected = ChargeWeight(request.peer_address(), IsOneOf(kWeightlessPaths, path) ? 0 : 1,
                               request.received_ns());
  return rejected ? std::optional(ReplyTo(request, std::move(*rejected))) : std::nullopt;
}

std::optional<HttpReply> AddressGuard::RejectIfBanned(const HttpRequest& request) const {
  const auto ban = limits_.FindBan(request.peer_address(), request.received_ns());
  return ban ? std::optional(ReplyTo(request, BannedResponse(*ban))) : std::nullopt;
}

HttpReply AddressGuard::ReplyTo(const HttpRequest& request, ApiResponse rejection) const {
  HttpReply reply;
  reply.status = rejection.status;
  reply.body = std::move(rejection.body);
  AddUsedWeight(reply, limits_.UsedWeight(request.peer_address(), request.received_ns()));
  reply.headers.emplace_back("Retry-After", std::to_string(rejection.retry_after_s));
  return reply;
}

std::optional<ApiResponse> AddressGuard::ChargeRequest(std::string_view address,
                                                       const Endpoint* endpoint,
                                                       Parameters& parameters,
                                                       std::int64_t wall_ns) {
  if (endpoint == nullptr) {
    return ChargeWeight(address, 1, wall_ns);
  }
  // The customer's share still limits these requests.
  if (LaneOfRequest(*endpoint, parameters) == Lane::kUrgent &&
      limits_.IsExhausted(address, wall_ns)) {
    return std::nullopt;
  }
  return ChargeWeight(address, RequestWeight(*endpoint, parameters), wall_ns);
}

std::optional<ApiResponse> AddressGuard::ChargeWeight(std::string_view address,
                                                      std::uint32_t weight, std::int64_t wall_ns) {
  const auto rejection = limits_.ChargeWeight(address, weight, wall_ns);
  if (!rejection) {
    return std::nullopt;
  }
  if (rejection->starts_ban) {
    Count(banned_);
  }
  if (rejection->banned_until_ns != 0) {
    return BannedResponse(*rejection);
  }
  ApiResponse response = ErrorResponse(
      MakeError(ErrorKind::kTooMuchWeight, std::to_string(limits_.settings().weight_per_minute)));
  response.retry_after_s = rejection->wait_s;
  return response;
}

}  // namespace lockstep
