#include "net/client/datagram_receiver.h"

#include <netinet/in.h>
#include <sys/socket.h>

#include <cerrno>
#include <expected>

#include "net/client/ipv4_address.h"

namespace lockstep {

Result<FileDescriptor> OpenDatagramReceiver(const std::string& host, std::uint16_t port,
                                            const std::string& interface) {
  // Holds a burst of a few thousand packets, if net.core.rmem_max allows it.
  constexpr int kReceiveBufferBytes = 8 << 20;
  LOCKSTEP_ASSIGN_OR_RETURN(const auto address, ParseIpv4(host, port));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto own,
                            ParseIpv4(interface.empty() ? "0.0.0.0" : interface, 0));
  // Sockets may share a group's port. On any other port, only one of them would get a datagram.
  const int is_group = IN_MULTICAST(ntohl(address.sin_addr.s_addr)) ? 1 : 0;
  FileDescriptor udp(socket(AF_INET, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
  if (!udp.IsOpen() ||
      setsockopt(udp.get(), SOL_SOCKET, SO_REUSEADDR, &is_group, sizeof(int)) != 0 ||
      setsockopt(udp.get(), SOL_SOCKET, SO_RCVBUF, &kReceiveBufferBytes, sizeof(int)) != 0 ||
      bind(udp.get(), AsGeneric(address), sizeof(address)) != 0) {
    return std::unexpected(IoError(host, "bind", errno));
  }
  const ip_mreq membership{.imr_multiaddr = address.sin_addr, .imr_interface = own.sin_addr};
  if (is_group != 0 &&
      setsockopt(udp.get(), IPPROTO_IP, IP_ADD_MEMBERSHIP, &membership, sizeof(membership)) != 0) {
    return std::unexpected(IoError(host, "join", errno));
  }
  return udp;
}

}  // namespace lockstep
