// A WebSocket of one client to the leader of one cluster, which it looks for.
//
// Threads: constructed on any; Connect, Send and Close are called on the upstream loop, and events
// come on the trading loop. The socket is destroyed on the upstream loop, wherever the last reference
// to this object is dropped.
// Lifetime: `around` outlives both loops' running.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "base/clock.h"
#include "edge/upstream_socket.h"
#include "net/client/connector.h"
#include "net/io_thread.h"
#include "routing/partition_state.h"

namespace lockstep {

class ClusterSocket : public std::enable_shared_from_this<ClusterSocket> {
 public:
  struct Surroundings {
    IoThread& trading;
    Connector& upstream;  // its loop has the WebSockets to the nodes
    const Clock& clock;
    std::function<std::shared_ptr<const PartitionState>()> state;
  };
  struct Events {
    std::function<void()> opened = nullptr;  // may be null
    std::function<void(const std::string&)> text;
    // `was_open`: the cluster may have executed what was sent. Otherwise no leader was found in time,
    // and nothing was sent.
    std::function<void(bool was_open)> ended;
  };
  // Time to find a leader; the short one is for a cluster without a leader a moment ago.
  static constexpr std::int64_t kPatienceNs = 3'000'000'000;
  static constexpr std::int64_t kShortPatienceNs = 1'000'000'000;
  static constexpr std::int64_t kForEver = INT64_MAX;

  // `path`: with the client's own query. `client`: the client's address; empty: no client's.
  ClusterSocket(const Surroundings& around, std::string cluster, std::string path,
                std::string client, std::int64_t patience_ns, Events events);

  void Connect();
  // Texts are sent in order, once the WebSocket is open.
  void Send(std::string text);
  // Events that are on their way to the trading loop still arrive; no others.
  void Close();

 private:
  void OnOpen();
  void OnEnd();
  void End();

  const Surroundings& around_;
  const std::string cluster_;
  const std::string path_;
  const std::string client_;
  // Shared with the events on their way to the trading loop, which do not keep this object alive.
  const std::shared_ptr<const Events> events_;
  const std::int64_t until_ns_;
  std::unique_ptr<UpstreamSocket> socket_;
  std::vector<std::string> waiting_;
  std::size_t tries_ = 0;
  bool is_open_ = false;
  bool is_closed_ = false;
};

}  // namespace lockstep
