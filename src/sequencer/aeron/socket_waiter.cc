#include "sequencer/aeron/socket_waiter.h"

#include <netinet/in.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <cstddef>
#include <ctime>
#include <filesystem>
#include <span>
#include <string>
#include <system_error>

#include "base/assert.h"
#include "base/os/linux_numbers.h"
#include "base/time_units.h"

namespace lockstep {
namespace {

constexpr int kMaxPorts = 4;

bool IsUdpSocket(int fd) {
  int type = 0;
  socklen_t length = sizeof(type);
  if (getsockopt(fd, SOL_SOCKET, SO_TYPE, &type, &length) != 0 || type != SOCK_DGRAM) {
    return false;
  }
  int domain = 0;
  length = sizeof(domain);
  return getsockopt(fd, SOL_SOCKET, SO_DOMAIN, &domain, &length) == 0 &&
         (domain == AF_INET || domain == AF_INET6);
}

// 0: the socket has no port yet.
std::uint16_t LocalPort(int fd) {
  sockaddr_storage address{};
  socklen_t length = sizeof(address);
  if (getsockname(fd, reinterpret_cast<sockaddr*>(&address), &length) != 0) {
    return 0;
  }
  // IPv4 and IPv6 addresses have the port at the same offset.
  return ntohs(reinterpret_cast<const sockaddr_in*>(&address)->sin_port);
}

}  // namespace

SocketWaiter::SocketWaiter() : epoll_(epoll_create1(EPOLL_CLOEXEC)) {
  LOCKSTEP_ASSERT(epoll_.get() >= 0);
}

bool SocketWaiter::Watch(int fd, std::uint16_t port) {
  epoll_event event{.events = EPOLLIN, .data = {.u32 = port}};
  return epoll_ctl(epoll_.get(), EPOLL_CTL_ADD, fd, &event) == 0 || errno == EEXIST;
}

void SocketWaiter::Add(int fd) {
  const bool added = Watch(fd, 0);
  LOCKSTEP_ASSERT(added);
}

void SocketWaiter::FindSockets() {
  has_all_ = true;
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator("/proc/self/fd", error)) {
    const std::string name = entry.path().filename().string();
    int fd = -1;
    std::from_chars(name.data(), name.data() + name.size(), fd);
    if (fd >= 0 && IsUdpSocket(fd)) {
      // This is the media driver's thread, so all of its sockets have their ports by now.
      if (const std::uint16_t port = LocalPort(fd); port != 0) {
        has_all_ = Watch(fd, port) && has_all_;
      }
    }
  }
  has_all_ = has_all_ && !error;
}

SocketWaiter::Ports SocketWaiter::Wait(std::int64_t timeout_ns) {
  const timespec timeout = {.tv_sec = timeout_ns / kNsPerSecond,
                            .tv_nsec = timeout_ns % kNsPerSecond};
  std::array<epoll_event, kMaxPorts + 2> events{};
  const auto count = static_cast<int>(syscall(SYS_epoll_pwait2, epoll_.get(), events.data(),
                                              events.size(), &timeout, nullptr, std::size_t{0}));
  Ports ports = 0;
  int found = 0;
  for (const epoll_event& event :
       std::span(events).first(static_cast<std::size_t>(std::max(count, 0)))) {
    if (event.data.u32 != 0) {
      ports = ports << 16U | event.data.u32;
      ++found;
    }
  }
  return has_all_ && found <= kMaxPorts ? ports : kAnyPort;
}

}  // namespace lockstep
