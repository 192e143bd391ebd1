#include "base/threads/waker.h"

#include <linux/futex.h>
#include <sys/eventfd.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <ctime>

#include "base/assert.h"

namespace lockstep {

Waker::Waker() : fd_(eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC)) { LOCKSTEP_ASSERT(fd_ >= 0); }

Waker::~Waker() { close(fd_); }

// If the sleeper enters Wait after this check, it finds armed_ cleared and returns immediately.
void Waker::Signal() {
  if (is_in_wait_.load()) {
    syscall(SYS_futex, &armed_, FUTEX_WAKE_PRIVATE, 1, nullptr, nullptr, 0);
    return;
  }
  unread_.fetch_add(1);
  const std::uint64_t one = 1;
  // A full counter means that the sleeper has been signalled already.
  [[maybe_unused]] const ssize_t ignored = write(fd_, &one, sizeof(one));
}

void Waker::Disarm() {
  DisarmUnread();
  std::uint64_t count = 0;
  if (unread_.load() != 0 && read(fd_, &count, sizeof(count)) > 0) {
    unread_.fetch_sub(count);
  }
}

void Waker::Wait(std::int64_t timeout_ns) {
  if (timeout_ns <= 0) {
    return;
  }
  const timespec timeout{.tv_sec = timeout_ns / 1'000'000'000,
                         .tv_nsec = timeout_ns % 1'000'000'000};
  is_in_wait_.store(true);
  if (armed_.load() != 0) {
    syscall(SYS_futex, &armed_, FUTEX_WAIT_PRIVATE, 1, &timeout, nullptr, 0);
  }
  is_in_wait_.store(false);
}

}  // namespace lockstep
