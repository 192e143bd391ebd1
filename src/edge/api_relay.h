// The WebSocket API for clients that know only one address. Each message goes unchanged to the leader
// of the cluster that can answer it; user data streams of all clusters come on the one socket.
//
// A client has one connection to each cluster that it uses, opened when it is first needed. Requests
// about the whole account go to all clusters, and their answers are merged; clusters that cannot be
// reached are left out.
//
// When a connection to a cluster ends:
// - Requests without an answer are answered with "execution status unknown".
// - A client that has subscribed or logged on is then closed with 1012. Standard clients connect and
//   subscribe again, as they do at a node.
//
// A client is also closed with 1012 when a cluster is back that its subscription lacks. A cluster
// counts as back when a connection to its leader has opened, so no Coordinator is needed.
//
// Threads: the trading loop's; the connections to clusters belong to `upstream`'s loop.
// Lifetime: outlives the server and the running of both loops.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>

#include "base/clock.h"
#include "edge/cluster_socket.h"
#include "net/client/connector.h"
#include "net/io_thread.h"
#include "net/web_handler.h"
#include "routing/partition_state.h"

namespace lockstep {

class ApiRelay final : public WebSocketHandler {
 public:
  using State = std::function<std::shared_ptr<const PartitionState>()>;

  // `state` is called on both loops.
  ApiRelay(IoThread& trading, Connector& upstream, const Clock& clock, State state);
  ~ApiRelay() override;
  ApiRelay(const ApiRelay&) = delete;
  ApiRelay& operator=(const ApiRelay&) = delete;

  [[nodiscard]] std::unique_ptr<WebSocketSession> Open(const HttpRequest& request,
                                                       WebSocketChannel& channel) override;

 private:
  class Client;

  // Tries to reach a cluster until a connection opens.
  void Await(const std::string& cluster);
  void OnReturn(const std::string& cluster);

  const ClusterSocket::Surroundings around_;
  std::set<Client*> clients_;
  std::map<std::string, std::shared_ptr<ClusterSocket>> awaited_;  // by cluster
};

}  // namespace lockstep
