#include "services/feeder/venue_socket.h"

#include <fmt/format.h>
#include <rapidjson/document.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <utility>

#include "base/os/text_encoding.h"
#include "base/strings.h"
#include "base/time_units.h"
#include "client/rest/rest_request.h"
#include "net/http_request.h"
#include "net/tls/trust.h"
#include "services/feeder/json_fields.h"

namespace lockstep {
namespace {

constexpr std::int64_t kVenueOpenMs = 10'000;
constexpr std::int64_t kVenueWriteMs = 5'000;
constexpr std::size_t kVenueReadBytes = 65'536;
// For a rate limit without Retry-After. Most venues count connections by the minute.
constexpr std::uint32_t kRateLimitPauseS = 60;
// Binance's longest ban.
constexpr std::int64_t kMaxRetryAfterNs = 3 * kNsPerDay;

using ReadBuffer = std::array<char, kVenueReadBytes>;

// The venues' CDNs expect what a browser sends: a User-Agent, and a Host without the default port.
HttpHeaders VenueHeaders() { return {{"User-Agent", "lockstep-feeder"}}; }

std::string HostHeader(const Address& address) {
  return address.port == (address.IsSecure() ? 443 : 80) ? InBrackets(address.host)
                                                         : address.HostAndPort();
}

Status PostWithoutBody(const Address& address, const std::string& path, Deadline deadline,
                       HttpResponseParser& response) {
  const auto request =
      HttpRequestText(HttpMethod::kPost, HostHeader(address), path, VenueHeaders());
  auto socket = BlockingSocket::Connect(address.Url(), deadline, ServerKind::kThirdParty);
  if (!request || !socket) {
    return request ? socket.error() : request.error();
  }
  LOCKSTEP_RETURN_IF_ERROR(socket->Write(*request, deadline));
  ReadBuffer bytes{};
  while (response.state() == HttpResponseParser::State::kNeedsMore) {
    const auto read = socket->Read(bytes, deadline);
    if (read) {
      response.Feed({bytes.data(), *read});
      continue;
    }
    response.End();
    if (response.state() != HttpResponseParser::State::kComplete) {
      return read.error();
    }
  }
  return response.state() == HttpResponseParser::State::kBad
             ? Status(StatusCode::kCorruption, address.HostAndPort() + ": " + response.error())
             : Status::Ok();
}

}  // namespace

Status VenueSocket::Open(const Subscription& subscription) {
  const Deadline deadline = DeadlineAfter(kVenueOpenMs);
  return subscription.venue == Venue::kKucoin
             ? OpenKucoin(subscription, deadline)
             : OpenWebSocket(subscription.address, subscription.path, deadline);
}

Status VenueSocket::OpenKucoin(const Subscription& subscription, Deadline deadline) {
  HttpResponseParser response(false, kVenueReadBytes);
  LOCKSTEP_RETURN_IF_ERROR(
      PostWithoutBody(subscription.address, subscription.path, deadline, response));
  if (response.status() != 200) {
    return Refusal(subscription.address, response);
  }
  rapidjson::Document document;
  LOCKSTEP_RETURN_IF_ERROR(ParseJsonObject(response.body(), document));
  JsonFields data = JsonFields(document).Object("data");
  const std::string_view token = data.Text("token");
  const auto servers = data.List("instanceServers");
  if (!data.status().ok() || servers.Empty()) {
    return {StatusCode::kUnavailable,
            "the venue grants no token: '" + PrintableText(response.body()) + "'"};
  }
  // wss://ws-api-spot.kucoin.com/, perhaps with a path.
  const std::string_view url = JsonFields(servers[0]).Find("endpoint");
  const std::size_t scheme_end = url.find("://");
  const std::size_t slash = std::min(url.find('/', scheme_end + 3), url.size());
  const auto address = ParseAddress(url.substr(0, slash));
  if (scheme_end == std::string_view::npos || !address ||
      (subscription.address.IsSecure() && !address->IsSecure())) {
    return {StatusCode::kInvalidArgument,
            "the venue's endpoint '" + PrintableText(url) + "' is not a wss:// address"};
  }
  const std::string path(slash == url.size() ? "/" : url.substr(slash));
  return OpenWebSocket(*address, path + "?" + RestParameters().Add("token", token).text(),
                       deadline);
}

Status VenueSocket::OpenWebSocket(const Address& address, const std::string& path,
                                  Deadline deadline) {
  LOCKSTEP_ASSIGN_OR_RETURN(
      auto socket, BlockingSocket::Connect(address.Url(), deadline, ServerKind::kThirdParty));
  link_ = std::make_unique<Link>(
      std::move(socket),
      WebSocketClient(HostHeader(address), path, WebSocketClient::Messages::kText, VenueHeaders()));
  const WebSocketClient& websocket = link_->websocket;
  while (!websocket.is_open() && websocket.end().ok()) {
    LOCKSTEP_RETURN_IF_ERROR(Flush(deadline));
    LOCKSTEP_RETURN_IF_ERROR(ReadSome(deadline));
  }
  return websocket.response().status() > kHttpSwitchingProtocols
             ? Refusal(address, websocket.response())
             : websocket.end();
}

Status VenueSocket::Refusal(const Address& address, const HttpResponseParser& response) {
  const bool is_limited = response.status() == 429 || response.status() == 418;
  const std::int64_t seconds =
      LeadingNumber(response.Header("Retry-After"), is_limited ? kRateLimitPauseS : 0U);
  retry_after_ns_ = std::min(seconds * kNsPerSecond, kMaxRetryAfterNs);
  return {StatusCode::kUnavailable, fmt::format("{} refuses the connection with HTTP {}",
                                                address.HostAndPort(), response.status())};
}

Status VenueSocket::Send(std::string_view text) {
  link_->websocket.Send(text);
  return Flush(DeadlineAfter(kVenueWriteMs));
}

Result<std::optional<std::string_view>> VenueSocket::Receive(std::int64_t timeout_ms) {
  auto message = link_->websocket.Next();
  if (!message && link_->websocket.is_open()) {
    if (Status read = ReadSome(DeadlineAfter(timeout_ms));
        !read.ok() && read.code() != StatusCode::kUnavailable) {
      return std::unexpected(std::move(read));
    }
    message = link_->websocket.Next();
  }
  // Sends a pong or a close frame. If that fails, so does the next read.
  static_cast<void>(Flush(DeadlineAfter(0)));
  LOCKSTEP_RETURN_IF_ERROR(link_->websocket.end());
  return message;
}

Status VenueSocket::Flush(Deadline deadline) {
  while (!link_->websocket.unsent().empty()) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto written,
                              link_->socket.WriteSome(link_->websocket.unsent(), deadline));
    link_->websocket.Sent(written);
  }
  return Status::Ok();
}

Status VenueSocket::ReadSome(Deadline deadline) {
  ReadBuffer bytes;  // NOLINT(cppcoreguidelines-pro-type-member-init)
  LOCKSTEP_ASSIGN_OR_RETURN(const auto read, link_->socket.Read(bytes, deadline));
  link_->websocket.Receive({bytes.data(), read});
  return Status::Ok();
}

}  // namespace lockstep
