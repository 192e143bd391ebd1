#include "node/config/member_addresses.h"

#include <string>
#include <utility>

#include "net/address.h"

namespace lockstep {

Result<ClusterAddresses> ReadMemberAddresses(const std::vector<ClusterMember>& members) {
  std::vector<MemberAddress> addresses;
  for (const ClusterMember& member : members) {
    const auto wrong = [&member](const char* key, const Status& why) {
      return Error(StatusCode::kInvalidArgument,
                   "member " + std::to_string(member.id) + ": " + key + ": " + why.message());
    };
    const auto rest = ParseAddress(member.rest);
    if (!rest) {
      return wrong("rest", rest.error());
    }
    const auto sbe = ParseAddress(member.sbe);
    if (!sbe) {
      return wrong("sbe", sbe.error());
    }
    addresses.push_back({.member = member.id,
                         .scheme = rest->IsSecure() ? "https" : "http",
                         .host = rest->host,
                         .rest_port = rest->port,
                         .sbe_host = sbe->host,
                         .sbe_port = sbe->port});
  }
  return ClusterAddresses::Make(std::move(addresses));
}

std::string PeerAddressOf(const ClusterMember& member) {
  return member.peer_port == 0
             ? member.rest
             : Address{.host = member.host, .port = member.peer_port}.HostAndPort();
}

}  // namespace lockstep
