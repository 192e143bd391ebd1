#include "net/client/datagram_sender.h"

#include <sys/socket.h>

#include <cerrno>
#include <expected>

#include "net/address.h"
#include "net/client/ipv4_address.h"

namespace lockstep {
namespace {

// Holds a burst of a few thousand packets, if net.core.wmem_max allows it.
constexpr int kSendBufferBytes = 8 << 20;

Result<FileDescriptor> OpenBound(const DatagramRoute& route) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto from,
                            ParseIpv4(route.interface.empty() ? "0.0.0.0" : route.interface, 0));
  FileDescriptor udp(socket(AF_INET, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
  if (!udp.IsOpen() || bind(udp.get(), AsGeneric(from), sizeof(from)) != 0) {
    return std::unexpected(IoError(route.interface, "bind", errno));
  }
  if (setsockopt(udp.get(), IPPROTO_IP, IP_MULTICAST_IF, &from.sin_addr, sizeof(in_addr)) != 0 ||
      setsockopt(udp.get(), IPPROTO_IP, IP_MULTICAST_TTL, &route.ttl, sizeof(int)) != 0 ||
      setsockopt(udp.get(), SOL_SOCKET, SO_SNDBUF, &kSendBufferBytes, sizeof(int)) != 0) {
    return std::unexpected(IoError(route.address, "setsockopt", errno));
  }
  return udp;
}

}  // namespace

Result<DatagramSender> DatagramSender::Open(const DatagramRoute& route) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto address, ParseAddress(route.address));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto to, ParseIpv4(address.host, address.port));
  // Connecting finds the route. But a connected socket would drop a datagram whenever an earlier one
  // had no receiver, so only a probe is connected.
  LOCKSTEP_ASSIGN_OR_RETURN(const auto probe, OpenBound(route));
  if (connect(probe.get(), AsGeneric(to), sizeof(to)) != 0) {
    return std::unexpected(IoError(route.address, "connect", errno));
  }
  LOCKSTEP_ASSIGN_OR_RETURN(auto udp, OpenBound(route));
  return DatagramSender(std::move(udp), to);
}

int DatagramSender::Send(std::span<const std::byte> datagram) const {
  const ssize_t sent =
      sendto(socket_.get(), datagram.data(), datagram.size(), 0, AsGeneric(to_), sizeof(to_));
  return sent < 0 ? errno : 0;
}

}  // namespace lockstep
