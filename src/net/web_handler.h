// The interface between the web server (HTTP and WebSocket on one port: web/web_server.h) and the
// code that answers its requests. The server owns sockets, framing and every bound on bytes, time
// and counts; a handler owns the meaning.
//
// A server may have several trading loops and several stream loops, each with its own connections.
//
// Threads: every call in both directions happens on the connection's loop, except where a method
// says "any".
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
  [[nodiscard]] virtual std::string_view path()
      const = 0;  // of the target, not decoded, without '?'
  [[nodiscard]] virtual std::string_view query() const = 0;  // after '?', not decoded; may be empty
  [[nodiscard]] virtual std::string_view body() const = 0;
  // Empty: not given. The name's letter case does not matter.
  [[nodiscard]] virtual std::string_view Header(std::string_view name) const = 0;
  [[nodiscard]] virtual std::string_view peer_address() const = 0;  // numeric, without port
  [[nodiscard]] virtual std::int64_t received_ns() const = 0;       // wall clock
  // The number of the trading loop that has read the request; the first has 0.
  [[nodiscard]] virtual std::size_t loop() const { return 0; }
};

// Path and query as they arrived: the part of a Location after the host.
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
  std::string_view content_type = "application/json;charset=UTF-8";    // never freed
  std::vector<std::pair<std::string_view, std::string>> headers = {};  // names are never freed
  bool close = false;  // close the connection after this answer
};

// Answers one request, at once or later. A responder that is destroyed without an answer answers
// 500. Send does nothing when the client has disconnected.
class HttpResponder {
 public:
  virtual ~HttpResponder() = default;
  virtual void Send(HttpReply reply) = 0;  // once
};

class HttpHandler {
 public:
  virtual ~HttpHandler() = default;
  virtual void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) = 0;
};

// One WebSocket message for many sockets: prefix, shared text, suffix. The text is encoded once for
// all subscribers; only prefix and suffix belong to one subscriber.
struct WebSocketText {
  std::string_view prefix;  // never freed, or within *owner
  std::shared_ptr<const std::string> text;
  std::string_view suffix;
  std::shared_ptr<const std::string> owner;
};

// The close code "service restart": the client should connect again.
inline constexpr std::uint16_t kCloseServiceRestart = 1012;

// The server's side of one WebSocket.
class WebSocketChannel {
 public:
  virtual ~WebSocketChannel() = default;

  // Queues one message of the route's kind, text or bytes. When too many bytes wait for a slow client,
  // the WebSocket is closed (1008, "slow consumer"), and OnClosed follows.
  virtual void Send(WebSocketText message) = 0;
  // The same for the last message of this turn: it is written at once if no other waits.
  virtual void SendNow(WebSocketText message) { Send(std::move(message)); }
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
  // The number of its loop among the loops of the same kind; the first has 0.
  [[nodiscard]] virtual std::size_t loop() const { return 0; }
};

// The handler's side of one WebSocket. The server destroys it after OnClosed.
class WebSocketSession {
 public:
  virtual ~WebSocketSession() = default;
  // One whole message within the server's bound: valid UTF-8, or any bytes if the route is for them.
  // The server refuses the other kind (1003).
  virtual void OnText(std::string_view text, std::int64_t received_ns) = 0;
  virtual void OnClosed() = 0;  // do not call the channel any more
};

class WebSocketHandler {
 public:
  virtual ~WebSocketHandler() = default;
  // Called before the handshake, on the trading loop of the connection. Returns the answer of a
  // refusal; nothing: the handshake goes on.
  [[nodiscard]] virtual std::optional<HttpReply> Refuse(const HttpRequest&) { return std::nullopt; }
  // The server has accepted a handshake. The channel outlives the session. Null: closed with 1008.
  [[nodiscard]] virtual std::unique_ptr<WebSocketSession> Open(const HttpRequest& request,
                                                               WebSocketChannel& channel) = 0;
};

}  // namespace lockstep
