#include "client/rest/rest_client.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <cstddef>
#include <optional>
#include <string_view>
#include <thread>
#include <utility>

#include "base/clock.h"
#include "base/time_units.h"
#include "net/client/blocking_socket.h"
#include "net/client/http_response.h"
#include "net/http_request.h"

namespace lockstep {
namespace {

constexpr std::size_t kResponseReadBytes = 65'536;
// Pauses between two attempts. The first is shorter than a restart of the exchange; a few of the
// longest are longer than one.
constexpr std::chrono::milliseconds kFirstPause{10};
constexpr std::chrono::milliseconds kLongestPause{200};

HttpHeaders HeadersOf(const RestRequest& request) {
  HttpHeaders headers;
  if (!request.body.empty()) {
    headers.emplace_back("Content-Type", "application/json");
  }
  if (!request.api_key.empty()) {
    headers.emplace_back("X-MBX-APIKEY", request.api_key);
  }
  return headers;
}

RestAnswer AnswerOf(HttpResponseParser& response) {
  RestAnswer answer;
  answer.status = response.status();
  const std::string_view retry_after = response.Header("Retry-After");
  std::from_chars(retry_after.data(), retry_after.data() + retry_after.size(),
                  answer.retry_after_s);
  answer.body = std::move(response.body());
  return answer;
}

}  // namespace

class RestClient::Impl {
 public:
  explicit Impl(std::string address) : address_(std::move(address)) {}

  Result<RestAnswer> Send(const RestRequest& request, std::int64_t timeout_ms) {
    const bool was_connected = socket_.has_value();
    auto answer = Attempt(request, timeout_ms);
    if (!answer && was_connected && answer.error().code() == StatusCode::kIoError) {
      answer = Attempt(request, timeout_ms);
    }
    return answer;
  }

 private:
  Result<RestAnswer> Attempt(const RestRequest& request, std::int64_t timeout_ms) {
    const Deadline deadline = DeadlineAfter(timeout_ms);
    if (!socket_) {
      auto socket = BlockingSocket::Connect(address_, deadline);
      if (!socket) {
        return std::unexpected(socket.error());
      }
      socket_ = std::move(*socket);
    }
    HttpResponseParser response;
    const Status received = Exchange(request, deadline, response);
    if (!received.ok()) {
      socket_.reset();
    }
    return received.ok() ? Result<RestAnswer>(AnswerOf(response)) : std::unexpected(received);
  }

  // Sends the request and reads until the response is complete.
  Status Exchange(const RestRequest& request, Deadline deadline, HttpResponseParser& response) {
    const auto text = HttpRequestText(request.method, socket_->authority(), request.target,
                                      HeadersOf(request), request.body);
    if (!text) {
      return text.error();
    }
    Status written = socket_->Write(*text, deadline);
    if (written.code() == StatusCode::kUnavailable) {
      return written;
    }
    // A server may answer before it has read a large request, and close the connection.
    std::array<char, kResponseReadBytes> bytes;  // NOLINT(cppcoreguidelines-pro-type-member-init)
    bool has_more = false;
    while (response.state() == HttpResponseParser::State::kNeedsMore) {
      const auto read = socket_->Read(bytes, deadline);
      if (read) {
        has_more = response.Feed({bytes.data(), *read}) < *read;
        continue;
      }
      if (read.error().code() == StatusCode::kIoError) {
        response.End();
      }
      if (response.state() != HttpResponseParser::State::kComplete) {
        return written.ok() ? read.error() : written;
      }
    }
    if (response.state() == HttpResponseParser::State::kBad) {
      return {StatusCode::kCorruption, address_ + ": " + response.error()};
    }
    if (has_more || !written.ok() || !response.keeps_connection()) {
      socket_.reset();
    }
    return Status::Ok();
  }

  const std::string address_;
  std::optional<BlockingSocket> socket_;
};

RestClient::RestClient(std::string address) : impl_(std::make_unique<Impl>(std::move(address))) {}

RestClient::~RestClient() = default;

Result<RestAnswer> RestClient::Send(const RestRequest& request, std::int64_t timeout_ms) {
  return impl_->Send(request, timeout_ms);
}

Result<RestAnswer> RestClient::SendUntilAnswered(const RestRequest& request,
                                                 std::int64_t patience_ms) {
  const SystemClock clock;
  const std::int64_t deadline_ns = clock.MonotonicNs() + patience_ms * kNsPerMs;
  auto pause = kFirstPause;
  for (;;) {
    const std::int64_t left_ms = (deadline_ns - clock.MonotonicNs()) / kNsPerMs;
    auto answer = Send(request, std::max<std::int64_t>(left_ms, 1));
    if (answer && answer->IsDefinite()) {
      return answer;
    }
    if (!answer && answer.error().code() == StatusCode::kInvalidArgument) {
      return answer;
    }
    if (clock.MonotonicNs() >= deadline_ns) {
      return answer ? Error(StatusCode::kUnavailable, answer->body) : answer;
    }
    // Nothing signals that a server is back, so poll.
    std::this_thread::sleep_for(pause);
    pause = std::min(2 * pause, kLongestPause);
  }
}

}  // namespace lockstep
