// WebSockets of perpetual contracts that concern an account: the WebSocket API and the user data stream.
// All contracts are on one cluster, so each client has one connection to it, and texts pass unchanged.
//
// When that connection ends, the client is closed with 1012. Standard clients connect again, as they do
// at a node.
//
// Threads and lifetime: as ApiRelay.
#pragma once

#include <memory>
#include <utility>

#include "edge/cluster_socket.h"
#include "net/web_handler.h"

namespace lockstep {

class ContractRelay final : public WebSocketHandler {
 public:
  explicit ContractRelay(ClusterSocket::Surroundings around) : around_(std::move(around)) {}

  // Null: there are no contracts.
  [[nodiscard]] std::unique_ptr<WebSocketSession> Open(const HttpRequest& request,
                                                       WebSocketChannel& channel) override;

 private:
  const ClusterSocket::Surroundings around_;
};

}  // namespace lockstep
