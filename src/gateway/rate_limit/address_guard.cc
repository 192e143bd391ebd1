#include "gateway/rate_limit/address_guard.h"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "base/time_units.h"
#include "gateway/api/api_error.h"

namespace lockstep {
namespace {

// Nodes, edges and Coordinators use these paths. They keep working when one of them shares its
// address with a banned client. The requests are cheap to answer, and all but the status are sealed
// or signed.
constexpr std::array<std::string_view, 5> kMembers = {"/cluster", "/coordinator", "/auth/v1/feed",
                                                      "/admin/v1/moves", "/admin/v1/transfers"};
constexpr std::array<std::string_view, 6> kCountForThemselves = {"/api",  "/sapi",   "/fapi",
                                                                 "/dapi", "/ws-api", "/ws-fapi"};
constexpr std::array<std::string_view, 7> kWeightless = {
    "/ws", "/stream", "/fstream", "/public", "/market", "/sbe", "/metrics"};

template <std::size_t kCount>
bool IsOneOf(const std::array<std::string_view, kCount>& roots, std::string_view path) {
  return std::ranges::any_of(roots, [path](std::string_view root) {
    return path.starts_with(root) && (path.size() == root.size() || path[root.size()] == '/');
  });
}

ApiResponse BannedResponse(const RateLimits::Refusal& ban) {
  ApiResponse response =
      AnswerOf(MakeError(ErrorKind::kBanned, std::to_string(ban.banned_until_ns / kNsPerMs)));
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
  if (IsOneOf(kMembers, path)) {
    return std::nullopt;
  }
  if (IsOneOf(kCountForThemselves, path)) {
    return RefuseBanned(request);
  }
  auto refused =
      TakeWeight(request.peer_address(), IsOneOf(kWeightless, path) ? 0 : 1, request.received_ns());
  return refused ? std::optional(ReplyTo(request, std::move(*refused))) : std::nullopt;
}

std::optional<HttpReply> AddressGuard::RefuseBanned(const HttpRequest& request) const {
  const auto ban = limits_.FindBan(request.peer_address(), request.received_ns());
  return ban ? std::optional(ReplyTo(request, BannedResponse(*ban))) : std::nullopt;
}

HttpReply AddressGuard::ReplyTo(const HttpRequest& request, ApiResponse refusal) const {
  HttpReply reply;
  reply.status = refusal.status;
  reply.body = std::move(refusal.body);
  AddUsedWeight(reply, limits_.UsedWeight(request.peer_address(), request.received_ns()));
  reply.headers.emplace_back("Retry-After", std::to_string(refusal.retry_after_s));
  return reply;
}

std::optional<ApiResponse> AddressGuard::TakeWeight(std::string_view address, std::uint32_t weight,
                                                    std::int64_t wall_ns) {
  const auto refusal = limits_.TakeWeight(address, weight, wall_ns);
  if (!refusal) {
    return std::nullopt;
  }
  if (refusal->begins_ban) {
    Count(banned_);
  }
  if (refusal->banned_until_ns != 0) {
    return BannedResponse(*refusal);
  }
  ApiResponse response = AnswerOf(
      MakeError(ErrorKind::kTooMuchWeight, std::to_string(limits_.settings().weight_per_minute)));
  response.retry_after_s = refusal->wait_s;
  return response;
}

}  // namespace lockstep
