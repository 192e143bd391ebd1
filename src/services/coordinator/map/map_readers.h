// Serves the map and the node reports to clients: by plain request, by long poll, or over a
// WebSocket.
//
// Threads: the loop thread.
#pragma once

#include <cstdint>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "base/clock.h"
#include "net/io_thread.h"
#include "net/web_handler.h"
#include "services/coordinator/map/map_keeper.h"
#include "services/coordinator/map/node_registry.h"

namespace lockstep {

class MapReaders final : public WebSocketHandler {
 public:
  MapReaders(IoThread& loop, const Clock& clock, const MapKeeper& keeper,
             const NodeRegistry& registry);

  // Call these when the map or the reports have changed.
  void OnMap(const PartitionMap& map);
  void OnReports();

  // GET map, with the optional parameters epoch and waitMs, and the header If-None-Match.
  void HandleMap(const HttpRequest& request, std::shared_ptr<HttpResponder> responder);
  // GET nodes, with the optional parameters version and waitMs.
  void HandleNodes(const HttpRequest& request, std::shared_ptr<HttpResponder> responder);

  // map/stream: sends the current map immediately, then each new one.
  [[nodiscard]] std::unique_ptr<WebSocketSession> Open(const HttpRequest& request,
                                                       WebSocketChannel& channel) override;

 private:
  class Stream;
  struct Waiter {
    bool wants_map;
    std::uint64_t known;  // the epoch or version that the client has
    std::int64_t until_ns;
    std::shared_ptr<HttpResponder> responder;
  };

  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder, bool wants_map);
  [[nodiscard]] std::uint64_t Newest(bool wants_map) const;
  void SendNewest(bool wants_map, HttpResponder& responder) const;
  [[nodiscard]] std::string ReportsJson() const;
  void CheckWaiters();

  const Clock& clock_;
  const MapKeeper& keeper_;
  const NodeRegistry& registry_;
  std::uint64_t epoch_ = 0;
  std::shared_ptr<const std::string> map_json_;
  std::vector<Waiter> waiters_;
  std::set<WebSocketChannel*> streams_;
};

}  // namespace lockstep
