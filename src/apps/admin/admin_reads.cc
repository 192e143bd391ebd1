#include "apps/admin/admin_reads.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <thread>
#include <utility>

#include "apps/admin/admin_text.h"
#include "apps/common/command_error.h"
#include "client/routing/partition_map.h"
#include "net/http_request.h"

namespace lockstep {
namespace {

constexpr int kMaxPageAttempts = 3;  // a second apart, which outlasts an election
constexpr unsigned kStatusNotFound = 404;
constexpr unsigned kStatusRateLimited = 429;

}  // namespace

bool WaitIfRateLimited(const Result<RestResponse>& response) {
  if (!response || response->status != kStatusRateLimited) {
    return false;
  }
  const std::uint32_t wait_s = std::max(response->retry_after_s, 1U);
  PrintError("admin", "rate limit reached; waiting " + std::to_string(wait_s) + " s");
  std::this_thread::sleep_for(std::chrono::seconds(wait_s));
  return true;
}

std::string AdminVenue::Path(std::string_view admin_path) const {
  return is_coordinator
             ? std::string("/coordinator").append(admin_path.substr(admin_path.find('/', 1)))
             : std::string(admin_path);
}

Result<RestResponse> ReadAdminPage(OperatorClient& client, std::string_view path,
                                   const RestParameters& parameters) {
  for (int attempts = 0;;) {
    auto response = client.Send(RestMethod::kGet, path, parameters);
    if (WaitIfRateLimited(response)) {
      continue;
    }
    const bool is_final =
        response ? response->IsDefinite() : response.error().code() == StatusCode::kInvalidArgument;
    if (is_final || ++attempts == kMaxPageAttempts) {
      return RequireOk(std::move(response));
    }
    std::this_thread::sleep_for(std::chrono::seconds(1));
  }
}

Result<AdminVenue> FindAdminVenue(OperatorClient& client) {
  Result<RestResponse> response;
  do {
    response = client.ReadPublic("/coordinator/v1/map");
  } while (WaitIfRateLimited(response));
  if (!response) {
    return std::unexpected(response.error());
  }
  if (response->status == kStatusNotFound) {
    return AdminVenue();
  }
  const auto found = RequireOk(std::move(response));
  const auto map = found ? ParsePartitionMap(found->body) : std::unexpected(found.error());
  if (!map) {
    return Error(map.error().code(), client.address() + ": " + map.error().message());
  }
  if (map->clusters.empty()) {
    return Error(StatusCode::kNotFound, "the Coordinator's map has no clusters");
  }
  AdminVenue venue{.is_coordinator = true, .clusters = {}, .map = *map};
  for (const PartitionCluster& cluster : map->clusters) {
    venue.clusters.push_back(cluster.name);
  }
  return venue;
}

Result<RestResponse> RequireOk(Result<RestResponse> response) {
  if (response && response->status != kHttpOk) {
    return Error(StatusCode::kUnavailable,
                 AdminErrorText(static_cast<int>(response->status), response->body));
  }
  return response;
}

}  // namespace lockstep
