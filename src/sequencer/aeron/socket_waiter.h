// Sleeps until one of the media driver's UDP sockets is readable, and returns which ones are.
//
// Level-triggered: if the caller leaves data unread, the next Wait returns immediately.
// Threads: one.
#pragma once

#include <cstdint>

#include "base/os/posix_file.h"

namespace lockstep {

class SocketWaiter {
 public:
  SocketWaiter();

  // Adds a socket, unless it is already watched. Closed sockets are removed automatically.
  void Watch(int fd, std::uint16_t port);
  // The local ports of up to four readable sockets, 16 bits each. 0: none is readable. All bits
  // set: there are more, or the ports are unknown.
  using Ports = std::uint64_t;
  static constexpr Ports kAnyPort = ~Ports{0};
  [[nodiscard]] Ports Readable() const;
  // Also returns when `other_fd` is readable. True: a socket is readable.
  bool Wait(int other_fd, std::int64_t timeout_ns) const;

 private:
  bool has_all_ = true;  // all sockets are watched
  FileDescriptor epoll_;
};

}  // namespace lockstep
