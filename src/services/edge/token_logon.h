// Gives a token in the handshake of a relayed WebSocket API the effect that it has on a node: the
// connection starts logged on.
//
// The edge cannot verify a token, so it sends session.logon before the client's first request, and
// hides the response. If the logon fails, the client gets the error with a null id, and the
// WebSocket closes with 1008.
//
// Threads: the trading loop.
// Lifetime: `relay` outlives this object.
#pragma once

#include <memory>

#include "net/web_handler.h"

namespace lockstep {

class TokenLogon final : public WebSocketHandler {
 public:
  explicit TokenLogon(WebSocketHandler& relay) : relay_(relay) {}

  [[nodiscard]] std::unique_ptr<WebSocketSession> Open(const HttpRequest& request,
                                                       WebSocketChannel& channel) override;

 private:
  WebSocketHandler& relay_;
};

}  // namespace lockstep
