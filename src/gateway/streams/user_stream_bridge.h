// Serves listenKeys on market stream connections. Binance has one host for both, so a client that
// is given one address may send its listenKey to any path.
//
// Shape: for each such connection, the bridge opens a session of the /private handler on that
// handler's loop, and passes messages between the two loops in order.
// Lifetime: destroyed after both loops have stopped, and before the handler.
// Threads: the stream loop, which also runs the callbacks.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "base/clock.h"
#include "market_data/feed.h"
#include "net/io_thread.h"
#include "net/web_handler.h"

namespace lockstep {

class UserStreamBridge {
 public:
  struct Dependencies {
    WebSocketHandler& handler;
    IoThread& handler_loop;  // the first trading loop
    IoThread& stream_loop;
    const Clock& clock;
    // The handler has sent a message, or has closed the connection. Either may still be called
    // after Close.
    std::function<void(SubscriberId, std::string_view text)> on_text;
    std::function<void(SubscriberId, std::uint16_t code, std::string_view reason)> on_close;
  };
  explicit UserStreamBridge(Dependencies deps);
  ~UserStreamBridge();
  UserStreamBridge(const UserStreamBridge&) = delete;
  UserStreamBridge& operator=(const UserStreamBridge&) = delete;

  // Threads: the request's trading loop.
  [[nodiscard]] std::optional<HttpReply> Refuse(const HttpRequest& request) {
    return deps_.handler.Refuse(request);
  }
  // Opens /private/stream?`query` for the client at `peer`.
  void Open(SubscriberId client, std::string query, std::string peer);
  // Both require Open.
  void Send(SubscriberId client, std::string text);
  void Close(SubscriberId client);

 private:
  class Connection;

  const Dependencies deps_;
  std::map<SubscriberId, std::unique_ptr<Connection>> connections_;  // only on the handler's loop
};

}  // namespace lockstep
