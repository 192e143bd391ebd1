// The interface between the web server (HTTP and WebSocket on one port: web/web_server.h) and its
// request handlers. The server owns sockets, framing and all size, time and rate limits; a handler
// owns the application logic.
//
// A server may have several trading loops and several stream loops, each with its own connections.
//
// Threads: every call in either direction happens on the connection's loop, unless a method says
// otherwise.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "net/http_request.h"

namespace lockstep {

// One request. Its views point into the connection's buffers and are valid during the call.
class HttpRequest {
 public:
  virtual ~HttpRequest() = default;

  [[nodiscard]] virtual HttpMethod method() const = 0;
  [[nodiscard]] virtual std::string_view path() const = 0;   // up to '?', not decoded
  [[nodiscard]] virtual std::string_view query() const = 0;  // after '?', not decoded; may be empty
  [[nodiscard]] virtual std::string_view body() const = 0;
  // Case-insensitive lookup; empty if the header is absent.
  [[nodiscard]] virtual std::string_view Header(std::string_view name) const = 0;
  [[nodiscard]] virtual std::string_view peer_address() const = 0;  // numeric, without port
  [[nodiscard]] virtual std::int64_t received_ns() const = 0;       // wall clock
  // The zero-based index of the trading loop that read the request.
  [[nodiscard]] virtual std::size_t loop() const { return 0; }
};

// Returns the raw path and query: the part of a Location header after the host.
[[nodiscard]] inline std::string TargetOf(const HttpRequest& request) {
  std::string target(request.path());
  if (const std::string_view query = request.query(); !query.empty()) {
    target.append("?").append(query);
  }
  return target;
}

struct HttpReply {
  unsigned status = 200;
  std::string body;
  std::string_view content_type = "application/json;charset=UTF-8";    // static storage
  std::vector<std::pair<std::string_view, std::string>> headers = {};  // names have static storage
  bool close = false;  // close the connection after this response
};

// Responds to one request, immediately or later. Destroying a responder without calling Send
// responds with 500. Send does nothing if the client has disconnected.
class HttpResponder {
 public:
  virtual ~HttpResponder() = default;
  virtual void Send(HttpReply reply) = 0;  // call at most once
  // Like Send, for a body that continues with `tail`, a large text that many responses share.
  virtual void SendWithTail(HttpReply reply, const std::shared_ptr<const std::string>& tail) {
    reply.body += *tail;
    Send(std::move(reply));
  }
};

class HttpHandler {
 public:
  virtual ~HttpHandler() = default;
  virtual void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) = 0;
};

// One WebSocket message for many sockets: prefix, shared text, suffix. The text is encoded once for
// all subscribers; only prefix and suffix belong to one subscriber.
struct WebSocketText {
  std::string_view prefix;  // static, or points into *owner
  std::shared_ptr<const std::string> text;
  std::string_view suffix;
  std::shared_ptr<const std::string> owner;
};

// The "service restart" close code: the client should reconnect.
inline constexpr std::uint16_t kCloseServiceRestart = 1012;

// The server side of one WebSocket.
class WebSocketChannel {
 public:
  virtual ~WebSocketChannel() = default;

  // Queues one message, as text or binary according to the route. If a slow client's backlog
  // exceeds the limit, the WebSocket is closed (1008, "slow consumer") and OnClosed follows.
  virtual void Send(WebSocketText message) = 0;
  // Like Send, for the last message of this iteration: writes immediately if the queue is empty.
  virtual void SendNow(WebSocketText message) { Send(std::move(message)); }
  // Like Send, but the write may wait for more messages until `write_ns` on the system's monotonic
  // clock. Messages keep their order: an earlier write also sends the waiting messages.
  virtual void SendBy(WebSocketText message, std::int64_t /*write_ns*/) {
    Send(std::move(message));
  }
  void SendText(std::string text) {
    Send({.prefix = {},
          .text = std::make_shared<const std::string>(std::move(text)),
          .suffix = {},
          .owner = nullptr});
  }
  // Starts the closing handshake. OnClosed follows.
  virtual void Close(std::uint16_t code, std::string_view reason) = 0;
  [[nodiscard]] virtual std::size_t queued_bytes() const = 0;
  [[nodiscard]] virtual std::string_view peer_address() const = 0;
  // The zero-based index of the channel's loop among the loops of the same kind.
  [[nodiscard]] virtual std::size_t loop() const { return 0; }
};

// The handler's side of one WebSocket. The server destroys it after OnClosed.
class WebSocketSession {
 public:
  virtual ~WebSocketSession() = default;
  // Receives one complete message within the size limit: valid UTF-8, or any bytes on a binary
  // route. The server rejects messages of the other type (1003).
  virtual void OnText(std::string_view text, std::int64_t received_ns) = 0;
  // While this is true, the server leaves the client's next messages unread.
  [[nodiscard]] virtual bool IsBackPressured() const { return false; }
  // The message that tells the client of a planned stop; empty: its protocol has none.
  [[nodiscard]] virtual std::string ShutdownNotice(std::int64_t /*wall_ns*/) const { return {}; }
  virtual void OnClosed() = 0;  // do not use the channel afterwards
};

class WebSocketHandler {
 public:
  virtual ~WebSocketHandler() = default;
  // Called before the handshake, on the connection's trading loop. Returns a response that rejects
  // the upgrade, or nullopt to proceed.
  [[nodiscard]] virtual std::optional<HttpReply> Refuse(const HttpRequest&) { return std::nullopt; }
  // Called after the server accepts a handshake. The channel outlives the session. Returning null
  // closes the WebSocket with 1008.
  [[nodiscard]] virtual std::unique_ptr<WebSocketSession> Open(const HttpRequest& request,
                                                               WebSocketChannel& channel) = 0;
};

}  // namespace lockstep
