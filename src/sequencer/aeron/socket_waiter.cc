#include "sequencer/aeron/socket_waiter.h"

#include <poll.h>
#include <sys/epoll.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <ctime>
#include <span>

#include "base/assert.h"
#include "base/time_units.h"

namespace lockstep {
namespace {

constexpr int kMaxPorts = 4;

}  // namespace

SocketWaiter::SocketWaiter() : epoll_(epoll_create1(EPOLL_CLOEXEC)) {
  LOCKSTEP_ASSERT(epoll_.get() >= 0);
}

void SocketWaiter::Watch(int fd, std::uint16_t port) {
  epoll_event event{.events = EPOLLIN, .data = {.u32 = port}};
  if (epoll_ctl(epoll_.get(), EPOLL_CTL_ADD, fd, &event) != 0 && errno != EEXIST) {
    has_all_ = false;
  }
}

bool SocketWaiter::Wait(int other_fd, std::int64_t timeout_ns) const {
  const timespec timeout = {.tv_sec = timeout_ns / kNsPerSecond,
                            .tv_nsec = timeout_ns % kNsPerSecond};
  std::array<pollfd, 2> waits = {{{.fd = epoll_.get(), .events = POLLIN, .revents = 0},
                                  {.fd = other_fd, .events = POLLIN, .revents = 0}}};
  ppoll(waits.data(), waits.size(), &timeout, nullptr);
  return waits[0].revents != 0;
}

SocketWaiter::Ports SocketWaiter::Readable() const {
  std::array<epoll_event, kMaxPorts + 1> events{};
  const int count = epoll_wait(epoll_.get(), events.data(), events.size(), 0);
  Ports ports = 0;
  for (const epoll_event& event :
       std::span(events).first(static_cast<std::size_t>(std::max(count, 0)))) {
    ports = ports << 16U | event.data.u32;
  }
  return has_all_ && count <= kMaxPorts ? ports : kAnyPort;
}

}  // namespace lockstep
