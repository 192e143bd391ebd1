#include "admin/api/operator_client.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <functional>
#include <thread>
#include <utility>

#include "base/clock.h"
#include "base/time_units.h"
#include "net/address.h"
#include "net/http_request.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kRecvWindowMs = 5'000;
// Longer than for an order, because a command first waits for the audit log to reach the disk.
constexpr std::int64_t kActionTimeoutMs = 10'000;
constexpr std::int64_t kReadTimeoutMs = 30'000;  // a report may scan the ledger
constexpr int kMaxRedirects = 4;
// Longer parameters go into the body, because servers and proxies limit a request line.
constexpr std::size_t kMaxTargetBytes = 4'096;
constexpr std::int64_t kFailoverNs = 45 * kNsPerSecond;
constexpr std::uint32_t kFailoverRecvWindowMs = 60'000;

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

// A key that is on hold after a start has done nothing, so the request may be signed again.
Result<RestResponse> AwaitKey(const std::function<Result<RestResponse>()>& send) {
  const SystemClock clock;
  const std::int64_t end_ns = clock.MonotonicNs() + kFailoverNs;
  for (;;) {
    auto response = send();
    if (!response || response->status != kHttpUnavailable ||
        !response->body.contains(kOnHoldText) || clock.MonotonicNs() >= end_ns) {
      return response;
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(500));
  }
}

}  // namespace

OperatorClient::OperatorClient(std::string address, Result<Credentials> key)
    : first_address_(std::move(address)), key_(std::move(key)) {
  ConnectTo(first_address_);
}

Result<RestResponse> OperatorClient::Send(RestMethod method, std::string_view path,
                                          const RestParameters& parameters) {
  const auto send = [&] { return FollowRedirects(method, path, parameters); };
  return pass_ ? send() : AwaitKey(send);
}

Result<RestResponse> OperatorClient::FollowRedirects(RestMethod method, std::string_view path,
                                                     const RestParameters& parameters) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto request, Sign(method, path, parameters, kRecvWindowMs));
  for (int redirects = 0;; ++redirects) {
    auto response =
        SendOnce(request, method == RestMethod::kGet ? kReadTimeoutMs : kActionTimeoutMs);
    if (!response || response->status != kHttpTemporaryRedirect || redirects == kMaxRedirects) {
      return response;
    }
    LOCKSTEP_ASSIGN_OR_RETURN(const auto target, RedirectTarget(address_, response->location));
    ConnectTo(target);
  }
}

Result<RestResponse> OperatorClient::SendToNode(std::string_view path,
                                                const RestParameters& parameters) {
  return AwaitKey([&]() -> Result<RestResponse> {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto request,
                              Sign(RestMethod::kPost, path, parameters, kRecvWindowMs));
    return SendOnce(request, kActionTimeoutMs);
  });
}

Result<RestResponse> OperatorClient::SendToLeader(std::span<const std::string> members,
                                                  RestMethod method, std::string_view path,
                                                  const RestParameters& parameters) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto request,
                            Sign(method, path, parameters, kFailoverRecvWindowMs));
  const SystemClock clock;
  const std::int64_t end_ns = clock.MonotonicNs() + kFailoverNs;
  auto member = static_cast<std::size_t>(std::ranges::find(members, address_) - members.begin());
  while (clock.MonotonicNs() < end_ns) {
    auto response = client_->Send(request);
    if (response && response->IsDefinite() && response->status != kHttpTemporaryRedirect) {
      return response;
    }
    ConnectTo(members[++member % members.size()]);
    std::this_thread::sleep_for(std::chrono::milliseconds(100));
  }
  return Error(StatusCode::kUnavailable,
               "no leader responded to " + std::string(path) + ": repeat this command");
}

Result<RestResponse> OperatorClient::ReadPublic(std::string_view path) {
  LOCKSTEP_RETURN_IF_ERROR(CheckKey());
  return SendOnce(MakePublicRequest(path), kActionTimeoutMs);
}

Status OperatorClient::CheckKey() const {
  return key_ ? Status::Ok() : Status(StatusCode::kInvalidArgument, key_.error().message());
}

Result<RestRequest> OperatorClient::Sign(RestMethod method, std::string_view path,
                                         const RestParameters& parameters,
                                         std::uint32_t recv_window_ms) const {
  LOCKSTEP_RETURN_IF_ERROR(CheckKey());
  RestRequest request = MakeSignedRequest(method, path, parameters, *key_,
                                          SystemClock().WallNs() / kNsPerUs, recv_window_ms);
  if (pass_) {
    request.pass = pass_->For(request.target.substr(request.target.rfind('=') + 1));
  }
  if (method == RestMethod::kPost && request.target.size() > kMaxTargetBytes) {
    request.body = request.target.substr(path.size() + 1);
    request.target = path;
    request.target_without_route.clear();
  }
  return request;
}

Result<RestResponse> OperatorClient::SendOnce(const RestRequest& request, std::int64_t timeout_ms) {
  auto response = client_->Send(request, timeout_ms);
  if (!response) {
    const std::string message = address_ + ": " + response.error().message();
    ConnectTo(first_address_);
    return Error(response.error().code(), message);
  }
  return response;
}

void OperatorClient::ConnectTo(const std::string& address) {
  address_ = address;
  client_ = std::make_unique<RestClient>(address);
}

}  // namespace lockstep
