// One WebSocket from this process to a node, on an event loop.
//
// Events: `opened` fires once, `text` for each message, and `ended` once at the end, even if the
// WebSocket never opened. None fires before the constructor returns or after Close. A node that
// sends nothing for kSilence, not even a pong, is considered dead.
// Threads: the loop thread.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "net/client/connector.h"

namespace lockstep {

class UpstreamSocket {
 public:
  static constexpr std::chrono::milliseconds kSilence{1'500};

  struct Events {
    std::function<void()> opened;
    std::function<void(std::string_view)> text;
    std::function<void()> ended;
    // Precedes `ended` if the node rejects the handshake with status 400. May be null.
    std::function<void(std::string_view body)> refused = nullptr;
  };

  // `address` is ws:// or wss://host:port. `client` is the address of the client that the WebSocket
  // serves, and is forwarded to the node; empty if all clients share the WebSocket.
  UpstreamSocket(Connector& connector, const std::string& address, const std::string& path,
                 const std::string& client, Events events);
  ~UpstreamSocket() { Close(); }
  UpstreamSocket(const UpstreamSocket&) = delete;
  UpstreamSocket& operator=(const UpstreamSocket&) = delete;

  // Messages are sent in order, once the WebSocket is open.
  void Send(std::string_view text);
  void Close();

 private:
  class Connection;
  std::shared_ptr<Connection> connection_;
};

}  // namespace lockstep
