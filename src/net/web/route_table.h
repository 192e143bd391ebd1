// Maps request paths to handlers.
//
// Shape: immutable after construction.
// Threads: any.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "net/web_handler.h"

namespace lockstep {

enum class WebLoopName : std::uint8_t { kTrading, kStream };

// A route matches `path` and everything below it: "/ws" matches /ws and /ws/0, but not /ws-api. The
// longest match wins. All handlers outlive the server.
struct WebRoute {
  std::string path;
  // Handles requests other than upgrades. If null, they get 426.
  HttpHandler* http = nullptr;
  // If null, an upgrade request is handled like any other request.
  WebSocketHandler* websocket = nullptr;
  WebLoopName websocket_loop = WebLoopName::kTrading;
  // The per-connection message rate and burst limit; exceeding it closes the connection (1008).
  // With 0, only the frame rate limit applies.
  std::uint32_t max_messages_per_second = 0;
  // Messages are binary in both directions.
  bool is_binary = false;
  // Requests are handled even before SetServing.
  bool always_serves = false;
  // If true, the handlers may be called on any trading loop. Otherwise they run on the first loop,
  // and the other loops forward their requests and WebSockets to it.
  bool on_each_loop = false;
  // Also served on the reserved connections, beyond the port's limits.
  bool is_reserved = false;
};

class RouteTable {
 public:
  explicit RouteTable(std::vector<WebRoute> routes) : routes_(std::move(routes)) {
    std::ranges::sort(routes_, [](const WebRoute& left, const WebRoute& right) {
      return left.path.size() > right.path.size();
    });
  }

  // Returns null if no route matches.
  [[nodiscard]] const WebRoute* Find(std::string_view path) const {
    for (const WebRoute& route : routes_) {
      // Most routes fail the first test, which needs no call of memcmp.
      const std::size_t end = route.path.size();
      if ((end >= path.size() ? end == path.size() : path[end] == '/') &&
          path.starts_with(route.path)) {
        return &route;
      }
    }
    return nullptr;
  }

 private:
  std::vector<WebRoute> routes_;
};

}  // namespace lockstep
