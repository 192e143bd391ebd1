// What a node tells a Coordinator about its cached map and its site. See docs/operate/clusters.md.
// Threads: the handler runs on one loop.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/status.h"
#include "client/routing/partition_map.h"
#include "client/routing/partition_view.h"
#include "net/http_request.h"
#include "net/web_handler.h"

namespace lockstep {

inline constexpr char kNodeMapPath[] = "/cluster/v1/map";

// The client addresses in a node's settings.
struct NodeSite {
  std::vector<PartitionNode> members = {};  // empty: a standby, or a standalone exchange
  std::string standby = {};                 // "http://host:port"; empty: none
};

struct NodeMap {
  std::string cluster = {};
  NodeSite site = {};
  std::uint64_t epoch = 0;
  std::optional<PartitionMap> map = {};  // only if `epoch` is at least the request's `from`
};
// kCorruption: the JSON has the wrong shape, or the map fails validation.
[[nodiscard]] Result<NodeMap> ParseNodeMap(std::string_view json);

class NodeMapHandler final : public HttpHandler {
 public:
  NodeMapHandler(const PartitionView& view, NodeSite site) : view_(view), site_(std::move(site)) {}

  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override;

 private:
  const PartitionView& view_;
  const NodeSite site_;
  std::uint64_t epoch_ = 0;  // of map_json_
  std::string map_json_;
};

}  // namespace lockstep
