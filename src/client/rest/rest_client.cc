#include "client/rest/rest_client.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <optional>
#include <string_view>
#include <thread>
#include <utility>

#include "base/clock.h"
#include "base/strings.h"
#include "base/time_units.h"
#include "net/client/blocking_socket.h"
#include "net/client/http_response.h"
#include "net/http_request.h"
#include "net/tls/peer_certificates.h"
#include "protocol/timeline/log_point.h"

namespace lockstep {
namespace {

constexpr std::size_t kResponseReadBytes = 65'536;
// Backoff between attempts. The first pause is shorter than a restart of the exchange; a few of the
// longest pauses outlast one.
constexpr std::chrono::milliseconds kFirstPause{10};
constexpr std::chrono::milliseconds kMaxPause{200};

HttpHeaders HeadersOf(const RestRequest& request) {
  HttpHeaders headers;
  if (!request.body.empty()) {
    headers.emplace_back("Content-Type", request.api_key.empty()
                                             ? "application/json"
                                             : "application/x-www-form-urlencoded");
  }
  if (!request.api_key.empty()) {
    headers.emplace_back("X-MBX-APIKEY", request.api_key);
  }
  if (!request.point.empty()) {
    headers.emplace_back(kPointHeader, request.point);
  }
  if (!request.pass.empty()) {
    headers.emplace_back(kPassHeader, request.pass);
  }
  return headers;
}

RestResponse ToResponse(HttpResponseParser& parser) {
  RestResponse response;
  response.status = parser.status();
  response.retry_after_s = LeadingNumber(parser.Header("Retry-After"), response.retry_after_s);
  response.location = parser.Header("Location");
  response.next_page = parser.Header("X-Lockstep-Next");
  response.point = parser.Header(kPointHeader);
  response.timeline = parser.Header(kTimelineHeader);
  response.body = std::move(parser.body());
  return response;
}

}  // namespace

class RestClient::Impl {
 public:
  explicit Impl(std::string address) : address_(std::move(address)) {}

  Result<RestResponse> Send(const RestRequest& request, std::int64_t timeout_ms) {
    if (address_.starts_with("https") && SystemClock().MonotonicNs() >= renew_ns_) {
      socket_.reset();
    }
    const bool was_connected = socket_.has_value();
    auto response = Attempt(request, timeout_ms);
    if (!response && was_connected && response.error().code() == StatusCode::kIoError) {
      response = Attempt(request, timeout_ms);
    }
    return response;
  }

  [[nodiscard]] int connection() const { return socket_ ? socket_->descriptor() : -1; }
  [[nodiscard]] std::uint64_t lost_responses() const { return lost_responses_; }

 private:
  Result<RestResponse> Attempt(const RestRequest& request, std::int64_t timeout_ms) {
    const Deadline deadline = DeadlineAfter(timeout_ms);
    if (!socket_) {
      LOCKSTEP_ASSIGN_OR_RETURN(socket_, BlockingSocket::Connect(address_, deadline));
      renew_ns_ = SystemClock().MonotonicNs() + kTlsConnectionLifeNs;
    }
    HttpResponseParser parser;
    const Status received = Exchange(request, deadline, parser);
    if (!received.ok()) {
      socket_.reset();
      ++lost_responses_;
    }
    return received.ok() ? Result<RestResponse>(ToResponse(parser)) : std::unexpected(received);
  }

  // Sends the request and reads until the response is complete.
  Status Exchange(const RestRequest& request, Deadline deadline, HttpResponseParser& parser) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto text,
                              HttpRequestText(request.method, socket_->authority(), request.target,
                                              HeadersOf(request), request.body));
    Status written = socket_->Write(text, deadline);
    if (written.code() == StatusCode::kUnavailable) {
      return written;
    }
    // A server may respond and close the connection before it has read a large request.
    std::array<char, kResponseReadBytes> bytes;  // NOLINT(cppcoreguidelines-pro-type-member-init)
    bool has_more = false;
    while (parser.state() == HttpResponseParser::State::kNeedsMore) {
      const auto read = socket_->Read(bytes, deadline);
      if (read) {
        has_more = parser.Feed({bytes.data(), *read}) < *read;
        continue;
      }
      if (read.error().code() == StatusCode::kIoError) {
        parser.End();
      }
      if (parser.state() != HttpResponseParser::State::kComplete) {
        return written.ok() ? read.error() : written;
      }
    }
    if (parser.state() == HttpResponseParser::State::kBad) {
      return {StatusCode::kCorruption, address_ + ": " + parser.error()};
    }
    if (has_more || !written.ok() || !parser.keeps_connection()) {
      socket_.reset();
    }
    return Status::Ok();
  }

  const std::string address_;
  std::optional<BlockingSocket> socket_;
  std::int64_t renew_ns_ = 0;
  std::uint64_t lost_responses_ = 0;
};

RestClient::RestClient(std::string address) : impl_(std::make_unique<Impl>(std::move(address))) {}

RestClient::~RestClient() = default;

Result<RestResponse> RestClient::Send(const RestRequest& request, std::int64_t timeout_ms) {
  auto response = impl_->Send(request, timeout_ms);
  if (response && !request.target_without_route.empty() &&
      MayNotKnowSignedRoute(response->status, response->body)) {
    RestRequest older = request;
    older.target = request.target_without_route;
    return impl_->Send(older, timeout_ms);
  }
  return response;
}

int RestClient::connection() const { return impl_->connection(); }
std::uint64_t RestClient::lost_responses() const { return impl_->lost_responses(); }

Result<RestResponse> RestClient::SendWithRetries(const RestRequest& request,
                                                 std::int64_t retry_for_ms) {
  const SystemClock clock;
  const std::int64_t deadline_ns = clock.MonotonicNs() + retry_for_ms * kNsPerMs;
  auto pause = kFirstPause;
  for (;;) {
    const std::int64_t left_ms = (deadline_ns - clock.MonotonicNs()) / kNsPerMs;
    auto response = Send(request, std::max<std::int64_t>(left_ms, 1));
    if (response && response->IsDefinite()) {
      return response;
    }
    if (!response && response.error().code() == StatusCode::kInvalidArgument) {
      return response;
    }
    if (clock.MonotonicNs() >= deadline_ns) {
      return response ? Error(StatusCode::kUnavailable, response->body) : response;
    }
    // Nothing signals that a server is back, so poll.
    std::this_thread::sleep_for(pause);
    pause = std::min(2 * pause, kMaxPause);
  }
}

}  // namespace lockstep
