#include "node/config/network_path.h"

#include <netdb.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include <algorithm>
#include <memory>
#include <string>

#include "base/os/posix_file.h"
#include "sequencer/aeron/recording/log_guard.h"

namespace lockstep {
namespace {

// Fits into an Ethernet frame, with room for a tunnel.
constexpr std::size_t kStandardMtu = 1'408;
constexpr std::size_t kJumboMtu = 8'192;
constexpr std::size_t kUdpOverIpv6Bytes = 48;

// Returns 0 if the MTU is unknown. Sends no packets.
std::size_t RouteMtuTo(const ClusterMember& member) {
  const bool has_brackets = member.host.starts_with('[');
  const std::string host =
      has_brackets ? member.host.substr(1, member.host.size() - 2) : member.host;
  addrinfo hints{};
  hints.ai_socktype = SOCK_DGRAM;
  addrinfo* found = nullptr;
  if (getaddrinfo(host.c_str(), std::to_string(member.port).c_str(), &hints, &found) != 0) {
    return 0;
  }
  const std::unique_ptr<addrinfo, void (*)(addrinfo*)> address(found, &freeaddrinfo);
  const FileDescriptor probe(socket(address->ai_family, SOCK_DGRAM | SOCK_CLOEXEC, 0));
  if (probe.get() < 0) {
    return 0;
  }
  const bool is_ipv6 = address->ai_family == AF_INET6;
  int mtu = 0;
  socklen_t bytes = sizeof(mtu);
  const bool is_known = connect(probe.get(), address->ai_addr, address->ai_addrlen) == 0 &&
                        getsockopt(probe.get(), is_ipv6 ? int{IPPROTO_IPV6} : int{IPPROTO_IP},
                                   is_ipv6 ? IPV6_MTU : IP_MTU, &mtu, &bytes) == 0;
  return is_known ? static_cast<std::size_t>(mtu) : 0;
}

}  // namespace

std::size_t MtuOfPaths(const ExchangeConfig& config) {
  const bool all_are_jumbo = std::ranges::all_of(config.members, [&](const ClusterMember& member) {
    return member.id == config.member || RouteMtuTo(member) >= kJumboMtu + kUdpOverIpv6Bytes;
  });
  return all_are_jumbo ? kJumboMtu : kStandardMtu;
}

std::size_t ChooseMtu(const ExchangeConfig& config) {
  if (config.has_mtu) {
    return config.aeron.mtu;
  }
  const auto log = FindLogRecording(config.data_directory);
  const std::size_t recorded = log ? static_cast<std::size_t>(log->mtu) : 0;
  // A corrupt value must not stop the node from starting and healing.
  const bool is_valid = recorded >= kStandardMtu && recorded <= kJumboMtu && recorded % 32 == 0;
  return is_valid ? recorded : MtuOfPaths(config);
}

}  // namespace lockstep
