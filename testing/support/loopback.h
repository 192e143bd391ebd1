// Sockets on 127.0.0.1.
#pragma once

#include <netinet/in.h>
#include <sys/socket.h>

#include <cstdint>

namespace lockstep {

inline sockaddr_in LoopbackAddress(std::uint16_t port) {
  return {.sin_family = AF_INET,
          .sin_port = htons(port),
          .sin_addr = {.s_addr = htonl(INADDR_LOOPBACK)},
          .sin_zero = {}};
}

// Returns false and sets errno on failure.
inline bool ConnectToLoopback(int socket, std::uint16_t port) {
  const sockaddr_in address = LoopbackAddress(port);
  return connect(socket, reinterpret_cast<const sockaddr*>(&address), sizeof(address)) == 0;
}

// Returns the socket's port, or 0 on failure. If `port` is 0, the kernel chooses one.
inline std::uint16_t BindToLoopback(int socket, std::uint16_t port = 0) {
  sockaddr_in address = LoopbackAddress(port);
  socklen_t length = sizeof(address);
  auto* const any = reinterpret_cast<sockaddr*>(&address);
  return bind(socket, any, length) == 0 && getsockname(socket, any, &length) == 0
             ? ntohs(address.sin_port)
             : std::uint16_t{0};
}

}  // namespace lockstep
