// The client side of one WebSocket: RFC 6455 without extensions, as a state machine without I/O.
//
// Usage: write unsent() to the connection and report progress with Sent. Pass incoming bytes to
// Receive, then call Next until it returns nullopt; Next also replies to pings.
// Errors: see end().
// Bounds: kMaxMessageBytes per message, and HttpResponseParser's limits for the handshake.
// Threads: not thread-safe.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "base/status.h"
#include "net/client/http_response.h"
#include "net/http_request.h"
#include "net/websocket_frame.h"
#include "net/websocket_reader.h"

namespace lockstep {

class WebSocketClient {
 public:
  // Large enough for a full order book.
  static constexpr std::size_t kMaxMessageBytes = std::size_t{16} << 20U;

  enum class Messages : std::uint8_t { kText, kBinary };

  // `authority` is host:port; `path` includes the query. A message of the other type ends the
  // WebSocket.
  WebSocketClient(std::string_view authority, std::string_view path, Messages messages,
                  HttpHeaders headers = {});

  // True from the accepted handshake until the WebSocket ends.
  [[nodiscard]] bool is_open() const { return is_open_ && end_.ok(); }
  // Ok until the WebSocket ends. kInvalidArgument: the path is malformed, or the server responded
  // with a status other than 101. kIoError: the server closed the WebSocket or violated the
  // protocol.
  [[nodiscard]] const Status& end() const { return end_; }

  // The server's response to the handshake, for the status and headers of a refusal.
  [[nodiscard]] const HttpResponseParser& response() const { return response_; }

  // The bytes to write now, oldest first. After the WebSocket ends, they include the close frame.
  [[nodiscard]] std::string_view unsent() const { return std::string_view(out_).substr(sent_); }
  void Sent(std::size_t bytes);

  void Receive(std::string_view bytes);
  // Returns the next message, valid until the next call to Next or Receive. Returns nullopt if more
  // bytes are needed or the WebSocket has ended.
  [[nodiscard]] std::optional<std::string_view> Next();

  // Messages sent before the WebSocket is open are queued until it is.
  void Send(std::string_view message);
  void Ping();

 private:
  void HandleHandshakeResponse();
  void Queue(WebSocketOpcode opcode, std::string_view payload);
  void End(StatusCode code, std::string why);

  const Messages messages_;
  std::string accept_value_;  // expected Sec-WebSocket-Accept value
  HttpResponseParser response_;
  WebSocketReader reader_;
  std::string in_;
  std::size_t used_ = 0;  // offset into in_
  std::string out_;
  std::size_t sent_ = 0;  // offset into out_
  std::string waiting_;   // frames held until the handshake completes
  bool is_open_ = false;
  Status end_;
};

}  // namespace lockstep
