#include "node/config/network_path.h"

#include <ifaddrs.h>
#include <linux/ethtool.h>
#include <linux/sockios.h>
#include <net/if.h>
#include <netinet/in.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "base/os/data_directory.h"
#include "base/os/posix_file.h"
#include "net/address.h"
#include "net/client/resolve.h"
#include "node/config/exchange_config.h"
#include "sequencer/aeron/recording/log_guard.h"
#include "sequencer/members/node_status.h"

namespace lockstep {
namespace {

// Fits into an Ethernet frame, with room for a tunnel.
constexpr std::size_t kStandardMtu = 1'408;
constexpr std::size_t kJumboMtu = 8'192;
constexpr std::size_t kUdpOverIpv4Bytes = 28;
constexpr std::size_t kUdpOverIpv6Bytes = 48;

struct RouteToHost {
  std::size_t mtu = 0;  // 0: the route is unknown
  bool is_ipv6 = false;
  bool is_local = false;
  bool uses_wireguard = false;
};

// The name of the network interface that has this address; empty: there is none.
std::string InterfaceWith(const std::string& host) {
  ifaddrs* found = nullptr;
  if (getifaddrs(&found) != 0) {
    return {};
  }
  const std::unique_ptr<ifaddrs, void (*)(ifaddrs*)> all(found, &freeifaddrs);
  for (const ifaddrs* one = all.get(); one != nullptr; one = one->ifa_next) {
    if (NumericHostOf(one->ifa_addr) == host) {
      return one->ifa_name;
    }
  }
  return {};
}

bool IsWireGuard(const std::string& interface, int any_socket) {
  ethtool_drvinfo info{};
  info.cmd = ETHTOOL_GDRVINFO;
  ifreq request{};
  interface.copy(request.ifr_name, IFNAMSIZ - 1);
  request.ifr_data = reinterpret_cast<char*>(&info);
  if (ioctl(any_socket, SIOCETHTOOL, &request) != 0) {
    return false;
  }
  const std::string_view driver = info.driver;
  // wireguard-go is a TUN device with a control socket, whose folder may be closed to this user.
  const std::string control = "/var/run/wireguard/" + interface + ".sock";
  return driver == "wireguard" ||
         (driver == "tun" && (access(control.c_str(), F_OK) == 0 || errno == EACCES));
}

RouteToHost RouteTo(const ClusterMember& member) {
  const auto address =
      Resolve({.host = ParseHost(member.host).value_or(member.host), .port = member.port});
  if (!address) {
    return {};
  }
  const FileDescriptor probe(socket(address->family(), SOCK_DGRAM | SOCK_CLOEXEC, 0));
  const bool is_ipv6 = address->family() == AF_INET6;
  int mtu = 0;
  socklen_t bytes = sizeof(mtu);
  SocketAddress source{.length = sizeof(sockaddr_storage)};
  if (probe.get() < 0 || connect(probe.get(), address->data(), address->length) != 0 ||
      getsockopt(probe.get(), is_ipv6 ? int{IPPROTO_IPV6} : int{IPPROTO_IP},
                 is_ipv6 ? IPV6_MTU : IP_MTU, &mtu, &bytes) != 0 ||
      getsockname(probe.get(), reinterpret_cast<sockaddr*>(&source.storage), &source.length) != 0) {
    return {};
  }
  const std::string from = NumericHostOf(source.data());
  return {.mtu = static_cast<std::size_t>(mtu),
          .is_ipv6 = is_ipv6,
          .is_local = from == NumericHostOf(address->data()) || from.starts_with("127."),
          .uses_wireguard = IsWireGuard(InterfaceWith(from), probe.get())};
}

}  // namespace

std::size_t MtuOfPaths(const ExchangeConfig& config) {
  const bool all_are_jumbo = std::ranges::all_of(config.members, [&](const ClusterMember& member) {
    return member.id == config.member || RouteTo(member).mtu >= kJumboMtu + kUdpOverIpv6Bytes;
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
  if (is_valid) {
    return recorded;
  }
  // A log keeps its MTU, and a promoted standby does not know the paths to its future members.
  const bool may_grow = config.members.size() == 1 &&
                        access(data_part::kPromotion.In(config.data_directory).c_str(), F_OK) == 0;
  return may_grow ? kStandardMtu : MtuOfPaths(config);
}

MemberLinks InspectMemberLinks(const ExchangeConfig& config) {
  std::vector<ClusterMember> all = config.members;
  if (config.standby) {
    all.push_back(*config.standby);
  }
  MemberLinks links{.are_local = true, .use_wireguard = true, .use_peer_ports = true};
  for (const ClusterMember& member : all) {
    const RouteToHost route = RouteTo(member);
    links.are_local = links.are_local && route.is_local;
    links.use_wireguard = links.use_wireguard && (route.is_local || route.uses_wireguard);
    links.use_peer_ports = links.use_peer_ports && member.peer_port != 0;
  }
  links.use_wireguard = links.use_wireguard && !links.are_local;
  return links;
}

bool HasNarrowPath(const ExchangeConfig& config) {
  return std::ranges::any_of(config.members, [](const ClusterMember& member) {
    const RouteToHost route = RouteTo(member);
    return route.mtu != 0 &&
           route.mtu < kStandardMtu + (route.is_ipv6 ? kUdpOverIpv6Bytes : kUdpOverIpv4Bytes);
  });
}

}  // namespace lockstep
