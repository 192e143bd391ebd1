// One client's WebSocket to a cluster's leader, including leader discovery.
//
// Threads: construct it on any thread. Connect, Send and Close run on the upstream loop, and events
// fire on the trading loop. The socket is destroyed on the upstream loop, whichever thread drops
// the last reference to this object.
// Lifetime: the dependencies must stay valid until both loops have stopped.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "base/clock.h"
#include "client/routing/partition_state.h"
#include "net/client/connector.h"
#include "net/io_thread.h"
#include "services/edge/upstream_socket.h"

namespace lockstep {

class ClusterSocket : public std::enable_shared_from_this<ClusterSocket> {
 public:
  struct Dependencies {
    IoThread& trading;
    Connector& upstream;  // its loop owns the WebSockets to the nodes
    const Clock& clock;
    std::function<std::shared_ptr<const PartitionState>()> state;
  };
  struct Events {
    std::function<void()> opened = nullptr;  // may be null
    std::function<void(const std::string&)> text;
    // If `was_open`, the cluster may have executed what was sent. Otherwise no leader was found in
    // time, and nothing was sent.
    std::function<void(bool was_open)> ended;
    // Precedes `ended` if a node rejects the handshake with status 400. Null: the socket retries.
    std::function<void(const std::string& body)> refused = nullptr;
  };
  // Timeouts for finding a leader. The short one is for a cluster that recently had none.
  static constexpr std::int64_t kConnectTimeoutNs = 3'000'000'000;
  static constexpr std::int64_t kShortConnectTimeoutNs = 1'000'000'000;
  static constexpr std::int64_t kNoTimeout = INT64_MAX;

  // `path` includes the client's query string. `client` is the client's address, or empty if none.
  ClusterSocket(const Dependencies& deps, std::string cluster, std::string path, std::string client,
                std::int64_t timeout_ns, Events events);

  void Connect();
  // Messages are sent in order, once the WebSocket is open.
  void Send(std::string text);
  // Events already posted to the trading loop still fire; no others do.
  void Close();

 private:
  void OnOpen();
  void OnRefused(std::string_view body);
  void OnEnd();
  void End();

  const Dependencies& deps_;
  const std::string cluster_;
  const std::string path_;
  const std::string client_;
  // Shared with events posted to the trading loop, which do not keep this object alive.
  const std::shared_ptr<const Events> events_;
  const std::int64_t until_ns_;
  std::unique_ptr<UpstreamSocket> socket_;
  std::vector<std::string> waiting_;
  std::size_t tries_ = 0;
  bool is_open_ = false;
  bool is_refused_ = false;
  bool is_closed_ = false;
};

}  // namespace lockstep
