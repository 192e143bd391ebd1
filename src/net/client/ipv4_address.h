// Numeric IPv4 addresses for UDP sockets.
#pragma once

#include <arpa/inet.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include <cstdint>
#include <string>

#include "base/status.h"

namespace lockstep {

inline const sockaddr* AsGeneric(const sockaddr_in& address) {
  return reinterpret_cast<const sockaddr*>(&address);
}

inline Result<sockaddr_in> ParseIpv4(const std::string& host, std::uint16_t port) {
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = htons(port);
  if (inet_pton(AF_INET, host.c_str(), &address.sin_addr) != 1) {
    return Error(StatusCode::kInvalidArgument, "\"" + host + "\" is not a numeric IPv4 address");
  }
  return address;
}

}  // namespace lockstep
