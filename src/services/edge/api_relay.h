// Relays the WebSocket API to the clusters' leaders. One socket carries all user data streams.
//
// A client has one connection to each cluster that it uses, opened on demand. Account-wide requests
// go to all clusters, and their responses are merged (merged_read.h). A request for a symbol that
// has just migrated is sent again, to the new owner. A subscription leaves out unreachable
// clusters, and its balances are sums (stream_balances.h).
//
// When a connection to a cluster closes:
// - Outstanding requests fail with "execution status unknown".
// - A client that has subscribed or logged on is then closed with 1012. Standard clients reconnect
//   and resubscribe, as they do with a node. Only such a client gets the node's serverShutdown.
//
// A client is also closed with 1012 when a cluster that its subscription is missing recovers. A
// cluster has recovered once a connection to its leader opens, so this needs no Coordinator.
//
// Threads: the trading loop; the connections to clusters run on `upstream`'s loop, which may be
// the same.
// Lifetime: outlives the server; destroy it after both loops have stopped.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>

#include "base/clock.h"
#include "client/routing/partition_state.h"
#include "net/client/connector.h"
#include "net/io_thread.h"
#include "net/web_handler.h"
#include "services/edge/cluster_socket.h"
#include "services/edge/crossings_check.h"

namespace lockstep {

class ApiRelay final : public WebSocketHandler {
 public:
  using State = std::function<std::shared_ptr<const PartitionState>()>;

  // `state` is called on both loops. Without `is_whole`, every client gets partial responses, as if
  // its URL had partial=true.
  ApiRelay(IoThread& trading, Connector& upstream, const Clock& clock, State state, bool is_whole);
  ~ApiRelay() override;
  ApiRelay(const ApiRelay&) = delete;
  ApiRelay& operator=(const ApiRelay&) = delete;

  [[nodiscard]] std::unique_ptr<WebSocketSession> Open(const HttpRequest& request,
                                                       WebSocketChannel& channel) override;

 private:
  class Client;

  // Tries to reach a cluster until a connection opens.
  void Await(const std::string& cluster);
  void OnClusterRecovered(const std::string& cluster);

  const ClusterSocket::Dependencies deps_;
  const bool is_whole_;
  KnownMigrations known_migrations_;
  std::set<Client*> clients_;
  std::map<std::string, std::shared_ptr<ClusterSocket>> awaited_;  // by cluster
};

}  // namespace lockstep
