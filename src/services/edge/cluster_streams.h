// Subscriptions to one cluster's market streams. Each stream arrives over two lines: connections to
// two different nodes.
//
// Threads: the loop thread.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "base/clock.h"
#include "net/client/connector.h"
#include "services/edge/redundant_stream.h"
#include "services/edge/upstream_socket.h"

namespace lockstep {

class ClusterStreams {
 public:
  struct Dependencies {
    Connector& connector;
    const Clock& clock;
    // Returns the current WebSocket addresses of the cluster's nodes: ws:// or wss://host:port.
    std::function<std::vector<std::string>()> nodes;
    // Receives a stream's next message, for all its subscribers.
    std::function<void(const std::string& name, std::string payload)> deliver;
    // Receives a stream's full current value, for new subscribers, after `deliver` got the changes.
    std::function<void(const std::string& name, std::string_view payload)> deliver_value;
    std::size_t max_names;  // per connection
    // Receives the backup line's messages. May be null.
    std::function<void(const std::string& name, std::string_view payload)> deliver_spare = nullptr;
  };
  explicit ClusterStreams(Dependencies deps) : deps_(std::move(deps)) {}

  void Add(const std::string& name);
  void Remove(const std::string& name);
  // Requests a stream's current value again.
  void RequestValue(const std::string& name);
  // Connects, subscribes to added streams and replaces a stalled line. Call a few times per second.
  void OnTick();

 private:
  struct Line {
    std::unique_ptr<UpstreamSocket> socket;
    std::string address;
    std::set<std::string> subscribed;  // this connection's subscriptions
    std::int64_t subscribed_ns = 0;    // time of the last subscription
    std::int64_t retry_ns = 0;
    bool is_open = false;
  };
  struct Bundle {
    std::map<std::string, RedundantStream, std::less<>> streams;
    // Streams whose current value was requested and has not arrived.
    std::set<std::string, std::less<>> awaiting_value;
    std::array<Line, 2> lines;
    std::size_t primary = 0;  // the line whose messages are delivered
  };

  void Connect(Bundle& bundle, std::size_t line);
  void OnText(Bundle& bundle, std::size_t line, std::string_view text);
  void OnEnd(Bundle& bundle, std::size_t line);
  void Switch(Bundle& bundle);
  void SyncSubscriptions(Bundle& bundle, Line& line);
  [[nodiscard]] bool IsStalled(const Bundle& bundle) const;

  Dependencies deps_;
  std::vector<std::unique_ptr<Bundle>> bundles_;
  std::size_t rotation_ = 0;
};

}  // namespace lockstep
