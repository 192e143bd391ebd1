// Relays the account WebSockets for perpetual contracts: the WebSocket API and the user data
// stream. All contracts are on one cluster, so each client has one upstream connection, and
// messages pass through unchanged.
//
// When the upstream connection closes, the client is closed with 1012. Standard clients reconnect,
// as they do with a node. If the node rejects the URL, the client gets the node's error as a
// message, and is closed with 1008.
//
// Threads and lifetime: same as ApiRelay.
#pragma once

#include <memory>
#include <utility>

#include "net/web_handler.h"
#include "services/edge/cluster_socket.h"

namespace lockstep {

class ContractRelay final : public WebSocketHandler {
 public:
  explicit ContractRelay(ClusterSocket::Dependencies deps) : deps_(std::move(deps)) {}

  // Returns null if there are no contracts.
  [[nodiscard]] std::unique_ptr<WebSocketSession> Open(const HttpRequest& request,
                                                       WebSocketChannel& channel) override;

 private:
  const ClusterSocket::Dependencies deps_;
};

}  // namespace lockstep
