// Whether tests can use IPv6. Many containers cannot.
#pragma once

#include <sys/socket.h>
#include <unistd.h>

#include "net/client/resolve.h"

namespace lockstep::testing_system {

inline bool HasIpv6Loopback() {
  const auto address = Resolve({.host = "::1", .port = 0});
  const int fd = socket(AF_INET6, SOCK_STREAM | SOCK_CLOEXEC, 0);
  const bool has = address && fd >= 0 && bind(fd, address->data(), address->length) == 0;
  close(fd);
  return has;
}

}  // namespace lockstep::testing_system
