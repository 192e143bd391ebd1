// The client's end of one WebSocket: RFC 6455 without extensions, as state without I/O.
//
// Use: write unsent() to the connection and report it with Sent; give bytes that arrive to Receive,
// then call Next until it returns nothing. Pings of the server are answered by that. Errors: see
// end(). Bounds: kMaxMessageBytes for a message, HttpResponseParser's for the handshake.
// Threads: one at a time.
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
  // A whole order book fits.
  static constexpr std::size_t kMaxMessageBytes = std::size_t{16} << 20U;

  enum class Messages : std::uint8_t { kText, kBinary };

  // `authority`: host:port. `path`: with its query. Messages of the other kind end the WebSocket.
  WebSocketClient(std::string_view authority, std::string_view path, Messages messages,
                  HttpHeaders headers = {});

  // The server has accepted the handshake, and the WebSocket has not ended.
  [[nodiscard]] bool is_open() const { return is_open_ && end_.ok(); }
  // Ok until the WebSocket ends. kInvalidArgument: the path is malformed, or the server refused the
  // handshake with another status than 101. kIoError: the server closed the WebSocket, or broke the
  // protocol.
  [[nodiscard]] const Status& end() const { return end_; }

  // Bytes to be written now, oldest first. After the end this is a last frame.
  [[nodiscard]] std::string_view unsent() const { return std::string_view(out_).substr(sent_); }
  void Sent(std::size_t bytes);

  void Receive(std::string_view bytes);
  // The next message; valid until Next or Receive is called again. Nothing: more bytes must arrive,
  // or the WebSocket has ended.
  [[nodiscard]] std::optional<std::string_view> Next();

  // Messages given before the WebSocket is open are sent once it is.
  void Send(std::string_view message);
  void Ping();

 private:
  void TakeResponse();
  void Queue(WebSocketOpcode opcode, std::string_view payload);
  void End(StatusCode code, std::string why);

  const Messages messages_;
  std::string accept_value_;  // that the server must answer
  HttpResponseParser response_;
  WebSocketReader reader_;
  std::string in_;
  std::size_t used_ = 0;  // of in_
  std::string out_;
  std::size_t sent_ = 0;  // of out_
  std::string waiting_;   // frames, until the server accepts the handshake
  bool is_open_ = false;
  Status end_;
};

}  // namespace lockstep
