#include "admin/api/admin_client.h"

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <thread>
#include <utility>

#include "base/time_units.h"
#include "net/address.h"
#include "net/http_request.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kRecvWindowMs = 60'000;  // the API's maximum
// The rest of the window is for the way, and for clocks that differ.
constexpr std::int64_t kSignatureLifeNs = 50 * kNsPerSecond;
// Longer than for an order, because a command first waits for the audit log to reach the disk.
constexpr std::int64_t kActionTimeoutMs = 10'000;
constexpr std::int64_t kReadTimeoutMs = 30'000;  // a report may scan the ledger
constexpr std::int64_t kRetryPauseNs = 200 * kNsPerMs;
constexpr std::int64_t kRateLimitWindowNs = 60 * kNsPerSecond;
constexpr int kMaxRedirects = 4;
// Longer parameters go into the body, because servers and proxies limit a request line.
constexpr std::size_t kMaxTargetBytes = 4'096;
constexpr unsigned kTooManyRequests = 429;
constexpr unsigned kNotImplemented = 501;

constexpr char kUnknownOutcome[] =
    "The outcome is unknown: an attempt may have executed. Check before you repeat the command.";
constexpr char kHoldAdvice[] =
    "Start the Coordinator, the Auth service and all clusters. If one is permanently lost, run "
    "`lockstep admin key end-hold` with the nodes' feed secret.";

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

bool LeavesOutcomeUnknown(const AdminResponse& response) {
  constexpr std::int64_t kUnavailable = -1001;
  constexpr std::int64_t kBusy = -1008;
  constexpr std::int64_t kShuttingDown = -1016;
  switch (response.code) {
    case kUnavailable:  // a Coordinator also uses this code, without Retry-After, for lost responses
      return response.retry_after_s == 0 && !response.IsKeyOnHold();
    case kBusy:
    case kShuttingDown:
    case admin_code::kAuditUnavailable:
    case admin_code::kNotReserved:
      return false;
    default:
      return !response.IsDefinite() && !response.IsKeyOnHold();
  }
}

Result<AdminResponse> WithOutcome(Result<AdminResponse> result, const std::string& outcome) {
  if (!result) {
    return Error(result.error().code(),
                 result.error().message() + (outcome.empty() ? "" : ". " + outcome));
  }
  result->outcome = outcome;
  if (result->IsKeyOnHold()) {
    result->outcome.append(outcome.empty() ? "" : " ").append(kHoldAdvice);
  }
  return result;
}

}  // namespace

// Of one request.
struct AdminClient::Attempts {
  bool is_for_one_node = false;
  bool may_have_executed = false;
  bool has_reported = false;

  void Report(const Result<AdminResponse>& failure, const AdminClientOptions& options) {
    if (std::exchange(has_reported, true)) {
      return;
    }
    const std::string line = "trying again after: " + StatusOfResponse(failure).message();
    if (options.on_retry) {
      options.on_retry(line);
    } else {
      std::fprintf(stderr, "%s\n", line.c_str());
    }
  }
};

AdminClient::AdminClient(std::vector<std::string> addresses, Result<Credentials> key,
                         AdminClientOptions options)
    : addresses_(std::move(addresses)), key_(std::move(key)), options_(std::move(options)) {
  if (addresses_.empty()) {
    addresses_.emplace_back();  // RestClient says that it is invalid
  }
  ConnectTo(addresses_.front());
}

Result<AdminResponse> AdminClient::Send(AdminRoute route, const RestParameters& parameters) {
  auto response = Deliver([&] { return Sign(route, parameters, *key_); }, false);
  if (options_.second_key && StatusOfResponse(response).NeedsSecondOperator()) {
    return Deliver([&] { return Sign(route, parameters, *options_.second_key); }, false);
  }
  return response;
}

Result<AdminResponse> AdminClient::SendToNode(AdminRoute route, const RestParameters& parameters) {
  return Deliver([&] { return Sign(route, parameters, *key_); }, true);
}

Result<AdminResponse> AdminClient::ReadPublic(AdminRoute route, const RestParameters& parameters) {
  return Deliver([&] { return MakePublicRequest(route.path, parameters); }, false);
}

Result<AdminResponse> AdminClient::Deliver(const MakeRequest& make, bool is_for_one_node) {
  if (!key_) {
    return Error(StatusCode::kInvalidArgument, key_.error().message());
  }
  RestRequest request = make();
  std::int64_t signed_ns = clock().MonotonicNs();
  std::int64_t deadline_ns =
      signed_ns + options_.wait_s.value_or(AdminClientOptions::kDefaultWaitS) * kNsPerSecond;
  bool may_extend = !options_.wait_s;
  Attempts attempts{.is_for_one_node = is_for_one_node};
  for (;;) {
    auto result = TryAddresses(request, attempts);
    if (!has_connected_ || !IsWorthRetrying(result, is_for_one_node)) {
      const bool is_in_doubt = attempts.may_have_executed && !(result && result->ok());
      return WithOutcome(std::move(result), is_in_doubt ? kUnknownOutcome : "");
    }
    const std::int64_t pause_ns =
        std::max(kRetryPauseNs, result ? result->retry_after_s * kNsPerSecond : 0);
    if (result && result->status == kTooManyRequests && pause_ns <= kRateLimitWindowNs &&
        std::exchange(may_extend, false)) {
      deadline_ns += pause_ns;
    }
    const std::int64_t next_ns = clock().MonotonicNs() + pause_ns;
    const bool expires = next_ns - signed_ns > kSignatureLifeNs;
    if (next_ns > deadline_ns || (expires && attempts.may_have_executed)) {
      return WithOutcome(std::move(result),
                         attempts.may_have_executed ? kUnknownOutcome : "No attempt has executed.");
    }
    attempts.Report(result, options_);
    Pause(pause_ns);
    if (expires) {
      request = make();
      signed_ns = clock().MonotonicNs();
    }
  }
}

// Follows redirects, and passes over the addresses that accept no connection, without a pause.
// After a failure, the next address has its turn.
Result<AdminResponse> AdminClient::TryAddresses(const RestRequest& request, Attempts& attempts) {
  const bool is_read = request.method == HttpMethod::kGet;
  int redirects = 0;
  for (std::size_t unreachable = 0;;) {
    const std::uint64_t lost_before = client_->lost_responses();
    auto received = client_->Send(request, is_read ? kReadTimeoutMs : kActionTimeoutMs);
    const bool is_lost = client_->lost_responses() != lost_before;
    const bool has_connected = received || is_lost;
    Result<AdminResponse> result =
        received ? Result<AdminResponse>(std::move(*received))
                 : Error(received.error().code(), address_ + ": " + received.error().message());
    has_connected_ |= has_connected;
    attempts.may_have_executed |=
        !is_read && (is_lost || (result && LeavesOutcomeUnknown(*result)));
    if (!IsWorthRetrying(result, attempts.is_for_one_node)) {
      return result;
    }
    if (result && result->status == kHttpTemporaryRedirect && ++redirects <= kMaxRedirects) {
      LOCKSTEP_ASSIGN_OR_RETURN(const auto target, RedirectTarget(address_, result->location));
      ConnectTo(target);
      continue;
    }
    turn_ = (turn_ + 1) % addresses_.size();
    ConnectTo(addresses_[turn_]);
    if (has_connected || ++unreachable == addresses_.size()) {
      return result;
    }
    attempts.Report(result, options_);
  }
}

bool AdminClient::IsWorthRetrying(const Result<AdminResponse>& result, bool is_for_one_node) const {
  if (!result) {
    // Waiting mends neither a server that speaks no HTTP, nor an invalid or untrusted address.
    const StatusCode code = result.error().code();
    return !is_for_one_node && code != StatusCode::kCorruption &&
           (code != StatusCode::kInvalidArgument || addresses_.size() > 1);
  }
  if (result->status == kTooManyRequests || result->IsKeyOnHold()) {
    return result->status == kTooManyRequests || !pass_;  // a pass that was refused is wrong
  }
  // The leader's disk stays full until somebody makes room.
  const bool lasts =
      result->code == admin_code::kAuditUnavailable || result->status == kNotImplemented;
  return !is_for_one_node && !lasts &&
         (result->status == kHttpTemporaryRedirect || !result->IsDefinite());
}

RestRequest AdminClient::Sign(AdminRoute route, const RestParameters& parameters,
                              const Credentials& key) const {
  std::string path(route.path);
  if (uses_coordinator_paths_) {
    path.replace(0, path.find('/', 1), "/coordinator");
  }
  RestRequest request = MakeSignedRequest(route.method, path, parameters, key,
                                          clock().WallNs() / kNsPerUs, kRecvWindowMs);
  if (pass_) {
    request.pass = pass_->For(request.target.substr(request.target.rfind('=') + 1));
  }
  if (route.method == HttpMethod::kPost && request.target.size() > kMaxTargetBytes) {
    request.body = request.target.substr(path.size() + 1);
    request.target = path;
    request.target_without_route.clear();
  }
  return request;
}

const Clock& AdminClient::clock() const {
  static const SystemClock system_clock;
  return options_.test_clock != nullptr ? static_cast<const Clock&>(*options_.test_clock)
                                        : system_clock;
}

void AdminClient::Pause(std::int64_t pause_ns) const {
  if (options_.test_clock != nullptr) {
    return options_.test_clock->AdvanceNs(pause_ns);
  }
  std::this_thread::sleep_for(std::chrono::nanoseconds(pause_ns));
}

void AdminClient::ConnectTo(const std::string& address) {
  address_ = address;
  client_ = std::make_unique<RestClient>(address);
}

}  // namespace lockstep
