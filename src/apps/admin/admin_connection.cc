#include "apps/admin/admin_connection.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <memory>
#include <string>
#include <string_view>
#include <thread>
#include <utility>

#include "apps/admin/admin_text.h"
#include "apps/common/operator_keys.h"
#include "base/clock.h"
#include "base/exit_codes.h"
#include "base/time_units.h"
#include "net/address.h"
#include "net/http_request.h"
#include "routing/partition_map.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kRecvWindowMs = 5'000;
// Longer than for an order, because a command first waits for the audit log to reach the disk.
constexpr std::int64_t kActionTimeoutMs = 10'000;
constexpr std::int64_t kReadTimeoutMs = 30'000;  // a report may scan the ledger
constexpr int kMaxRedirects = 4;
constexpr int kMaxPageAttempts = 3;  // a second apart, which outlasts an election
constexpr unsigned kStatusNotFound = 404;
constexpr unsigned kStatusRateLimited = 429;

Result<std::string> RedirectTarget(const std::string& from, const std::string& location) {
  const std::size_t scheme = location.find("://");
  const auto target = ParseAddress(
      scheme == std::string::npos ? "" : location.substr(0, location.find('/', scheme + 3)));
  if (!target) {
    return Error(StatusCode::kCorruption, from + " redirects to an invalid address");
  }
  if (!target->IsSecure() && ParseAddress(from).value_or(Address()).IsSecure()) {
    return Error(StatusCode::kCorruption,
                 from + " redirects to " + target->Url() + ", which does not use TLS");
  }
  return target->Url();
}

// Returns whether the response was a 429.
bool WaitIfRateLimited(const Result<RestResponse>& response) {
  if (!response || response->status != kStatusRateLimited) {
    return false;
  }
  const std::uint32_t wait_s = std::max(response->retry_after_s, 1U);
  PrintAdminError("rate limit reached; waiting " + std::to_string(wait_s) + " s");
  std::this_thread::sleep_for(std::chrono::seconds(wait_s));
  return true;
}

}  // namespace

std::string AdminVenue::Path(std::string_view admin_path) const {
  return is_coordinator
             ? std::string("/coordinator").append(admin_path.substr(admin_path.find('/', 1)))
             : std::string(admin_path);
}

AdminConnection::AdminConnection(std::string address, const std::string& keys_file)
    : address_(std::move(address)), credentials_(FindOperatorKey(keys_file)) {
  ConnectTo(address_);
}

void AdminConnection::ConnectTo(const std::string& address) {
  current_ = address;
  client_ = std::make_unique<RestClient>(address);
}

Result<RestResponse> AdminConnection::Send(RestMethod method, std::string_view path,
                                           const RestParameters& parameters) {
  if (!credentials_) {
    return Error(StatusCode::kInvalidArgument, credentials_.error().message());
  }
  // Every hop gets the same bytes, so the action executes at most once.
  const RestRequest request = MakeSignedRequest(method, path, parameters, *credentials_,
                                                SystemClock().WallNs() / kNsPerUs, kRecvWindowMs);
  for (int redirects = 0;; ++redirects) {
    auto response =
        client_->Send(request, method == RestMethod::kGet ? kReadTimeoutMs : kActionTimeoutMs);
    if (!response) {
      const std::string message = current_ + ": " + response.error().message();
      ConnectTo(address_);
      return Error(response.error().code(), message);
    }
    if (response->status != kHttpTemporaryRedirect || redirects == kMaxRedirects) {
      return response;
    }
    LOCKSTEP_ASSIGN_OR_RETURN(const auto target, RedirectTarget(current_, response->location));
    ConnectTo(target);
  }
}

Result<RestResponse> AdminConnection::ReadPage(std::string_view path,
                                               const RestParameters& parameters) {
  for (int attempts = 0;;) {
    auto response = Send(RestMethod::kGet, path, parameters);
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

Result<AdminVenue> AdminConnection::FindVenue() {
  if (!credentials_) {
    return Error(StatusCode::kInvalidArgument, credentials_.error().message());
  }
  Result<RestResponse> response;
  do {
    response = client_->Send(MakePublicRequest("/coordinator/v1/map"), kActionTimeoutMs);
  } while (WaitIfRateLimited(response));
  if (response && response->status == kStatusNotFound) {
    return AdminVenue();
  }
  const auto found = RequireOk(std::move(response));
  const auto map = found ? ParsePartitionMap(found->body) : std::unexpected(found.error());
  if (!map) {
    return Error(map.error().code(), current_ + ": " + map.error().message());
  }
  if (map->clusters.empty()) {
    return Error(StatusCode::kNotFound, "the Coordinator's map has no clusters");
  }
  AdminVenue venue{.is_coordinator = true, .clusters = {}};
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

void PrintAdminError(const std::string& text) { std::fprintf(stderr, "admin: %s\n", text.c_str()); }

int AdminFailure(const Status& status) {
  PrintAdminError(status.message());
  return ExitCodeOf(status);
}

}  // namespace lockstep
