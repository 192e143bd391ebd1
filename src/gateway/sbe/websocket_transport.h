// The binary protocol on the HTTP port, for clients behind a firewall that allows only HTTP. Binary
// WebSocket messages carry the same bytes as a TCP connection, split at any point.
//
// Shape: each WebSocket has its own connection to the binary gateway, with an ordinary session and
// the usual limits. This class only copies bytes. While the client is not reading, the transport
// stops reading from the gateway, so that the gateway's slow consumer limit applies.
// Lifetime: outlives the web server, and the loop outlives the transport.
// Threads: the loop thread.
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

// Requires a route with `is_binary`.
class SbeWebSocketTransport final : public WebSocketHandler {
 public:
  // Returns a non-blocking socket connected to the gateway, for a client with this numeric address.
  // See SbeServer::Connect.
  using Connect = std::function<Result<FileDescriptor>(const std::string& peer_address)>;

  // `loop` is the route's loop.
  SbeWebSocketTransport(Connect connect, IoThread& loop)
      : connect_(std::move(connect)), loop_(loop) {}

  [[nodiscard]] std::unique_ptr<WebSocketSession> Open(const HttpRequest& request,
                                                       WebSocketChannel& channel) override;

 private:
  const Connect connect_;
  IoThread& loop_;
};

}  // namespace lockstep
