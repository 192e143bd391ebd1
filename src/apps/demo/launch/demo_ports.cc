#include "apps/demo/launch/demo_ports.h"

#include <fmt/format.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include <cstdint>
#include <cstdio>

#include "base/os/posix_file.h"

namespace lockstep {
namespace {

bool CanBindPort(int port, int type) {
  const FileDescriptor probe(socket(AF_INET, type | SOCK_CLOEXEC, 0));
  if (!probe.IsOpen()) {
    return false;
  }
  // The closed connections of an earlier run do not keep a server from listening.
  const int reuses = type == SOCK_STREAM ? 1 : 0;
  setsockopt(probe.get(), SOL_SOCKET, SO_REUSEADDR, &reuses, sizeof(reuses));
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = htons(static_cast<std::uint16_t>(port));
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  return bind(probe.get(), reinterpret_cast<const sockaddr*>(&address), sizeof(address)) == 0;
}

}  // namespace

bool ArePortsFree(int first, int count) {
  for (int port = first; port < first + count; ++port) {
    if (port > UINT16_MAX || !CanBindPort(port, SOCK_STREAM) || !CanBindPort(port, SOCK_DGRAM)) {
      return false;
    }
  }
  return true;
}

Result<int> FindFreePorts(int usual, int count) {
  constexpr int kPortTries = 100;
  for (int first = usual; first < usual + kPortTries * count; first += count) {
    if (ArePortsFree(first, count)) {
      if (first != usual) {
        fmt::print(stderr, "   port {}{} is taken: using {}\n", usual,
                   count > 1 ? " or one of the next" : "", first);
      }
      return first;
    }
  }
  return Error(StatusCode::kUnavailable, fmt::format("no free port at or above {}", usual));
}

}  // namespace lockstep
