// The binary protocol at the HTTP port. The binary messages of a WebSocket carry the same bytes as
// a TCP connection, cut anywhere. This is for clients behind a firewall that only allows HTTP.
//
// Shape: each WebSocket has its own connection to the binary gateway, with the bounds and the
// session of any other connection. This class only copies bytes. While the client does not read, it
// reads nothing from the gateway, so that the gateway's bound for slow readers holds.
// Lifetime: outlives the web server. The loop outlives it.
// Threads: the loop's.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <utility>

#include "base/os/posix_file.h"
#include "base/status.h"
#include "net/io_thread.h"
#include "net/web_handler.h"

namespace lockstep {

// For a route with `takes_bytes`.
class SbeWebSocketTransport final : public WebSocketHandler {
 public:
  // Returns a non-blocking socket that is connected to the gateway, for a client with this numeric
  // address: SbeServer::Connect.
  using Connect = std::function<Result<FileDescriptor>(const std::string& peer_address)>;

  // `loop`: the loop of the route.
  SbeWebSocketTransport(Connect connect, IoThread& loop)
      : connect_(std::move(connect)), loop_(loop) {}

  [[nodiscard]] std::unique_ptr<WebSocketSession> Open(const HttpRequest& request,
                                                       WebSocketChannel& channel) override;

 private:
  const Connect connect_;
  IoThread& loop_;
};

}  // namespace lockstep
