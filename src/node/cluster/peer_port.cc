#include "node/cluster/peer_port.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>

#include "node/config/host_port.h"
#include "node/config/member_addresses.h"

namespace lockstep {
namespace {

// Each member keeps about four connections. Their descriptors come from the reserve that the public
// port leaves, so a full public port does not separate the members.
constexpr std::size_t kMaxPeerConnections = 256;

std::optional<ClusterMember> OwnMemberEntry(const ExchangeConfig& config) {
  if (config.is_standby) {
    return config.standby;
  }
  const auto own = std::ranges::find(config.members, config.member, &ClusterMember::id);
  return own == config.members.end() ? std::nullopt : std::optional(*own);
}

Status PeerPortError(const Status& cause) {
  return {cause.code(), "peer_port: " + cause.message()};
}

}  // namespace

Status PeerPort::Open(const ExchangeConfig& config, const Clock& clock, IoThread& loop,
                      std::vector<WebRoute> routes) {
  const auto own = OwnMemberEntry(config);
  if (!own || own->peer_port == 0) {
    return Status::Ok();
  }
  const auto address = ParseHostPort(PeerAddressOf(*own), false);
  if (!address) {
    return PeerPortError(address.error());
  }
  WebServerOptions options{.address = address->host, .port = address->port};
  options.limits.max_connections = kMaxPeerConnections;
  std::erase_if(routes, [](const WebRoute& route) {
    return route.path != "/cluster" && !route.path.starts_with("/cluster/");
  });
  auto web = WebServer::Start(
      options,
      {.clock = clock,
       .trading = loop,
       .stream = loop,
       .metrics = no_metrics_,
       // A load balancer that is sent here by mistake must not see a healthy leader.
       .trouble =
           [] { return std::optional<std::string>("this port only serves cluster members"); }},
      std::move(routes));
  if (!web) {
    return PeerPortError(web.error());
  }
  web_ = std::move(*web);
  web_->SetServing(true);
  return Status::Ok();
}

}  // namespace lockstep
