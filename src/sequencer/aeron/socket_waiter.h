// Sleeps until one of this process's UDP sockets is readable, and returns which ones are. The
// sockets belong to Java, which does not expose their descriptors. So this class finds them among
// all descriptors of the process.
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

  // Wait also returns when this descriptor is readable. The caller retains ownership.
  void Add(int fd);
  // Adds the UDP sockets that were opened since the last call. Closed sockets are removed
  // automatically.
  void FindSockets();
  // The local ports of up to four readable sockets, 16 bits each. 0: none is readable. All bits
  // set: there are more, or the ports are unknown.
  using Ports = std::uint64_t;
  static constexpr Ports kAnyPort = ~Ports{0};
  // A `timeout_ns` of 0 only polls. Watches only the sockets that existed at the last FindSockets.
  Ports Wait(std::int64_t timeout_ns);

 private:
  // `port` is 0 for descriptors that are not sockets.
  [[nodiscard]] bool Watch(int fd, std::uint16_t port);

  bool has_all_ = true;  // all sockets are watched
  FileDescriptor epoll_;
};

}  // namespace lockstep
