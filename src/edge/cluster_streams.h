// Subscriptions to the market streams of one cluster. Each stream comes from two of its nodes.
//
// Threads: the loop's.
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
#include "edge/redundant_stream.h"
#include "edge/upstream_socket.h"
#include "net/client/connector.h"

namespace lockstep {

class ClusterStreams {
 public:
  struct Surroundings {
    Connector& connector;
    const Clock& clock;
    // The present WebSocket addresses of the cluster's nodes: ws:// or wss://host:port.
    std::function<std::vector<std::string>()> nodes;
    // A new message of a stream, for all its subscribers.
    std::function<void(const std::string& name, std::string payload)> deliver;
    // The whole present value of a stream, for new subscribers. Called after `deliver` of its changes.
    std::function<void(const std::string& name, std::string_view payload)> deliver_value;
    std::size_t max_names;  // on one connection
    // A message of the second node. May be null.
    std::function<void(const std::string& name, std::string_view payload)> deliver_spare = nullptr;
  };
  explicit ClusterStreams(Surroundings around) : around_(std::move(around)) {}

  void Add(const std::string& name);
  void Remove(const std::string& name);
  // Requests the present value of a stream again.
  void AskForValue(const std::string& name);
  // Call it some times a second: connects, subscribes to added streams, and replaces a line that has
  // stopped.
  void OnTick();

 private:
  struct Line {
    std::unique_ptr<UpstreamSocket> socket;
    std::string address;
    std::set<std::string> told;  // streams that this connection has subscribed to
    std::int64_t told_ns = 0;    // time of the last subscription
    std::int64_t retry_ns = 0;
    bool is_open = false;
  };
  struct Bundle {
    std::map<std::string, RedundantStream, std::less<>> streams;
    std::set<std::string, std::less<>>
        asked;  // streams whose present value was requested and has not come
    std::array<Line, 2> lines;
    std::size_t first = 0;  // the line whose messages are delivered
  };

  void Connect(Bundle& bundle, std::size_t line);
  void OnText(Bundle& bundle, std::size_t line, std::string_view text);
  void OnEnd(Bundle& bundle, std::size_t line);
  void Switch(Bundle& bundle);
  void TellNames(Bundle& bundle, Line& line);
  [[nodiscard]] bool StandsStill(const Bundle& bundle) const;

  Surroundings around_;
  std::vector<std::unique_ptr<Bundle>> bundles_;
  std::size_t turn_ = 0;
};

}  // namespace lockstep
