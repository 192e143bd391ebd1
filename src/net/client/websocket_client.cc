#include "net/client/websocket_client.h"

#include <openssl/evp.h>
#include <openssl/rand.h>

#include <array>
#include <span>
#include <utility>

#include "base/ascii.h"
#include "base/assert.h"

namespace lockstep {
namespace {

constexpr std::size_t kMaxResponseBytes = std::size_t{64} << 10U;
// Consumed bytes are erased once this many have accumulated.
constexpr std::size_t kCompactAt = std::size_t{64} << 10U;
// A server that pings without reading gets no more pongs beyond this backlog.
constexpr std::size_t kMaxUnsentBytes = std::size_t{1} << 20U;

template <std::size_t size>
std::array<unsigned char, size> RandomBytes() {
  std::array<unsigned char, size> bytes{};
  LOCKSTEP_ASSERT(RAND_bytes(bytes.data(), size) == 1);
  return bytes;
}

std::string MakeKey() {
  const auto bytes = RandomBytes<16>();
  std::array<unsigned char, 25> encoded{};
  const int length = EVP_EncodeBlock(encoded.data(), bytes.data(), bytes.size());
  return {reinterpret_cast<const char*>(encoded.data()), static_cast<std::size_t>(length)};
}

}  // namespace

WebSocketClient::WebSocketClient(std::string_view authority, std::string_view path,
                                 Messages messages, HttpHeaders headers)
    : messages_(messages),
      response_(false, kMaxResponseBytes),
      reader_(kMaxMessageBytes, messages == Messages::kBinary, WebSocketReader::Sender::kServer) {
  const std::string key = MakeKey();
  accept_value_ = WebSocketAcceptValue(key);
  headers.emplace_back("Upgrade", "websocket");
  headers.emplace_back("Connection", "Upgrade");
  headers.emplace_back("Sec-WebSocket-Key", key);
  headers.emplace_back("Sec-WebSocket-Version", "13");
  auto request = HttpRequestText(HttpMethod::kGet, authority, path, headers);
  if (request) {
    out_ = std::move(*request);
  } else {
    end_ = request.error();
  }
}

void WebSocketClient::End(StatusCode code, std::string why) {
  if (end_.ok()) {
    end_ = {code, std::move(why)};
  }
}

void WebSocketClient::Sent(std::size_t bytes) {
  sent_ += bytes;
  if (sent_ == out_.size() || sent_ >= kCompactAt) {
    out_.erase(0, sent_);
    sent_ = 0;
  }
}

void WebSocketClient::Queue(WebSocketOpcode opcode, std::string_view payload) {
  std::string& to = is_open_ ? out_ : waiting_;
  const WebSocketHeader header = MakeWebSocketHeader(opcode, payload.size());
  const auto random = RandomBytes<kWebSocketMaskBytes>();
  WebSocketMask mask{};
  std::copy(random.begin(), random.end(), mask.begin());
  to += header.bytes[0];
  to += static_cast<char>(static_cast<unsigned char>(header.bytes[1]) | kWebSocketMasked);
  to.append(header.text().substr(2)).append(mask.data(), mask.size());
  const std::size_t at = to.size();
  to += payload;
  ApplyWebSocketMask(std::span(to).subspan(at), mask);
}

void WebSocketClient::Send(std::string_view message) {
  Queue(messages_ == Messages::kText ? WebSocketOpcode::kText : WebSocketOpcode::kBinary, message);
}

void WebSocketClient::Ping() { Queue(WebSocketOpcode::kPing, {}); }

void WebSocketClient::Receive(std::string_view bytes) {
  if (!end_.ok()) {
    return;
  }
  if (!is_open_) {
    bytes.remove_prefix(response_.Feed(bytes));
    HandleHandshakeResponse();
  }
  if (used_ == in_.size() || used_ >= kCompactAt) {
    in_.erase(0, used_);
    used_ = 0;
  }
  in_ += bytes;
}

void WebSocketClient::HandleHandshakeResponse() {
  if (response_.state() == HttpResponseParser::State::kBad) {
    return End(StatusCode::kIoError, response_.error());
  }
  if (!response_.has_head()) {
    return;
  }
  if (response_.status() != kHttpSwitchingProtocols) {
    return End(
        StatusCode::kInvalidArgument,
        "the server answers " + std::to_string(response_.status()) + ", not with a WebSocket");
  }
  // A subprotocol or extension that was not requested would change the meaning of all frames.
  if (!EqualsIgnoringCase(response_.Header("Upgrade"), "websocket") ||
      !ListsToken(response_.Header("Connection"), "Upgrade") ||
      response_.Header("Sec-WebSocket-Accept") != accept_value_ ||
      !response_.Header("Sec-WebSocket-Extensions").empty() ||
      !response_.Header("Sec-WebSocket-Protocol").empty()) {
    return End(StatusCode::kIoError, "the server sent an invalid WebSocket handshake response");
  }
  is_open_ = true;
  out_ += std::exchange(waiting_, {});
}

std::optional<std::string_view> WebSocketClient::Next() {
  using Kind = WebSocketReader::Kind;
  while (is_open()) {
    const WebSocketReader::Result frame = reader_.Next(std::span(in_).subspan(used_));
    used_ += frame.used;
    switch (frame.kind) {
      case Kind::kNeedsMore:
        return std::nullopt;
      case Kind::kMessage:
        return frame.payload;
      case Kind::kPing:
        if (unsent().size() < kMaxUnsentBytes) {
          Queue(WebSocketOpcode::kPong, frame.payload);
        }
        break;
      case Kind::kFragment:
      case Kind::kPong:
        break;
      case Kind::kClose:
        Queue(WebSocketOpcode::kClose, WebSocketClosePayload(frame.code, {}));
        End(StatusCode::kIoError,
            "the server closed the connection" +
                (frame.reason.empty() ? "" : ": " + std::string(frame.reason)));
        break;
      case Kind::kError:
        Queue(WebSocketOpcode::kClose, WebSocketClosePayload(frame.code, {}));
        End(StatusCode::kIoError,
            "the server violated the WebSocket protocol: " + std::string(frame.reason));
        break;
    }
  }
  return std::nullopt;
}

}  // namespace lockstep
