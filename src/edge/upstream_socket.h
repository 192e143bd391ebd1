// One WebSocket from this process to a node, on an event loop.
//
// Events: `opened` once, `text` for each message, `ended` once at the end, also if the WebSocket
// never opened; none before the constructor has returned, and none after Close. A node that sends
// nothing for kSilence, not even an answer to a ping, counts as dead.
// Threads: the loop's.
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
  };

  // `address`: ws:// or wss://host:port. `client`: the address of the client that the WebSocket is
  // for, which is sent to the node; empty: it is for all clients.
  UpstreamSocket(Connector& connector, const std::string& address, const std::string& path,
                 const std::string& client, Events events);
  ~UpstreamSocket() { Close(); }
  UpstreamSocket(const UpstreamSocket&) = delete;
  UpstreamSocket& operator=(const UpstreamSocket&) = delete;

  // Texts are sent in order, once the WebSocket is open.
  void Send(std::string_view text);
  void Close();

 private:
  class Connection;
  std::shared_ptr<Connection> connection_;
};

}  // namespace lockstep
