#include "net/web/websocket_handshake.h"

#include <cstddef>

#include "net/http_request.h"
#include "net/websocket_frame.h"

namespace lockstep {
namespace {

// 16 bytes in base64.
constexpr std::size_t kKeyChars = 24;

bool IsKey(std::string_view key) {
  return key.size() == kKeyChars && key.ends_with("==") &&
         key.find_first_not_of(
             "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/") == kKeyChars - 2;
}

}  // namespace

bool IsWebSocketUpgrade(const ParsedRequest& request) {
  return request.is_http_1_1() && request.asks_for_upgrade() &&
         ListsToken(request.CombinedHeader("Upgrade"), "websocket");
}

Result<std::string> AcceptWebSocket(const ParsedRequest& request, std::string_view date) {
  if (request.method() != HttpMethod::kGet || request.is_head()) {
    return Error(StatusCode::kInvalidArgument, "a WebSocket handshake requires GET");
  }
  if (request.Header("Sec-WebSocket-Version") != "13") {
    return Error(StatusCode::kUnimplemented, "only Sec-WebSocket-Version 13 is supported");
  }
  const std::string_view key = request.Header("Sec-WebSocket-Key");
  if (!IsKey(key)) {
    return Error(StatusCode::kInvalidArgument, "Sec-WebSocket-Key is not 16 bytes in base64");
  }
  return "HTTP/1.1 101 Switching Protocols\r\nServer: lockstep\r\nDate: " + std::string(date) +
         "\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Accept: " +
         WebSocketAcceptValue(key) + "\r\n\r\n";
}

}  // namespace lockstep
