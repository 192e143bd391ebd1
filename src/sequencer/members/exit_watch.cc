#include "sequencer/members/exit_watch.h"

#include <poll.h>
#include <sys/socket.h>

#include <array>
#include <cerrno>

#include "base/os/posix_file.h"

namespace lockstep {
namespace {

// A dying process may close its listener after its connections. Until then the listener accepts a
// probe, and resets it when it closes.
constexpr int kProbes = 3;
constexpr int kProbeTimeoutMs = 100;

// Returns the error that ends a new connection to this address; 0: it stays open, or hangs.
int Probe(const sockaddr_storage& address, socklen_t length) {
  const FileDescriptor probe(
      socket(address.ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
  if (probe.get() < 0) {
    return 0;
  }
  if (connect(probe.get(), reinterpret_cast<const sockaddr*>(&address), length) != 0 &&
      errno != EINPROGRESS) {
    return errno;
  }
  pollfd wait{.fd = probe.get(), .events = POLLRDHUP, .revents = 0};
  if (poll(&wait, 1, kProbeTimeoutMs) != 1) {
    return 0;
  }
  int error = 0;
  socklen_t size = sizeof(error);
  getsockopt(probe.get(), SOL_SOCKET, SO_ERROR, &error, &size);
  return error == 0 ? ECONNRESET : error;
}

bool RefusesConnections(int connection) {
  sockaddr_storage address{};
  socklen_t length = sizeof(address);
  if (getpeername(connection, reinterpret_cast<sockaddr*>(&address), &length) != 0) {
    return false;
  }
  int error = ECONNRESET;
  for (int i = 0; i < kProbes && error == ECONNRESET; ++i) {
    error = Probe(address, length);
  }
  return error == ECONNREFUSED;
}

}  // namespace

bool AwaitExit(int connection, int interrupt, std::int64_t timeout_ms) {
  std::array<pollfd, 2> waits = {{{.fd = connection, .events = POLLRDHUP, .revents = 0},
                                  {.fd = interrupt, .events = POLLIN, .revents = 0}}};
  poll(waits.data(), waits.size(), static_cast<int>(timeout_ms));
  // A reset also sets POLLERR and POLLHUP.
  return waits[0].revents == POLLRDHUP && RefusesConnections(connection);
}

}  // namespace lockstep
